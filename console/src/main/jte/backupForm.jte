@param dev.rekindle.console.page.Frame frame
@param dev.rekindle.console.backup.BackupForm page
!{var etcd = page.defaults().etcd(); var form = page.form();}
@template.part.layout(frame = frame, title = "Back up " + etcd, body = @`
  <h1>Back up now</h1>
  <p>@template.part.etcdLink(etcd)</p>
  @template.part.problem(frame, page.problem())
  @if(page.allowed())
    <form id="backup" class="card narrow" method="post" action="${etcd.path()}/backup">
      @template.part.token(frame)
      @if(etcd.isControlPlane())
        @template.part.field(form = form, name = "node", label = "Node", hint = "Default: any control-plane node.")
      @else
        @template.part.destinationFields(page.defaults(), form)
      @endif
      @template.part.field(form = form, name = "name", label = "Name", hint = "Such as before-upgrade. Default: the etcd's name and the time.")
      @if(!etcd.isControlPlane())<details><summary>Login and TLS</summary>@template.part.secretFields(form)</details>@endif
      <button class="primary">Back up now</button>
    </form>
  @else
    @template.part.notAllowed("back up this etcd")
  @endif
`)
