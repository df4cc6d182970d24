@import dev.rekindle.console.page.*
@param Frame frame
@param dev.rekindle.console.restore.RestoreForm page
!{var etcd = page.defaults().etcd(); var form = page.form();}
@template.part.layout(frame = frame, title = "Restore " + etcd, body = @`
  <h1>Restore</h1>
  <p>A backup of @template.part.etcdLink(etcd)</p>
  @template.part.problem(frame, page.problem())
  @if(page.allowed())
    <form id="restore" class="card narrow" method="post" action="${etcd.path()}/restore">
      @template.part.token(frame)
      <fieldset>
        <legend>Which data</legend>
        @if(!page.backups().isEmpty())
          <div class="option">
            @template.part.choice("source", "backup", page.source(), "A backup")
            <div class="fields">
              <label>
                <span>Backup to restore</span>
                <select name="backup">
                  @if(page.missingBackup().isPresent())<option value="" selected>${page.missingBackup().get()} is not a completed backup; choose another</option>@endif
                  @for(var backup : page.backups())
                    <option value="${backup.name()}" selected="${backup.name().equals(form.field("backup"))}">${Display.time(backup.time())} · ${Display.count(backup.keys(), "key")} · ${backup.name()}${backup.suspect() ? " (suspect)" : ""}</option>
                  @endfor
                </select>
              </label>
            </div>
          </div>
        @endif
        <div class="option">
          @template.part.choice("source", "time", page.source(), "The newest backup before a time")
          <div class="fields">
            <label><span>Time, in UTC unless you add a zone</span><input type="text" name="before" value="${form.field("before")}"><small>Empty for now, which is ${Display.time(java.time.Instant.now())}.</small></label>
          </div>
        </div>
        <div class="option">
          @template.part.choice("source", "point", page.source(), "An exact time", "This needs a schedule that records every change.")
          <div class="fields">@template.part.field(form = form, name = "at", label = "Time, in UTC unless you add a zone", hint = "Such as 14:03:07, 2026-12-26 15:03:07 +01:00, 5m ago, or end for the last recorded change. It is now " + Display.time(java.time.Instant.now()) + ".")</div>
        </div>
      </fieldset>
      <fieldset>
        <legend>Into</legend>
        @if(page.mayReplace())
          @template.part.choice("target", "same", page.target(), "The same etcd", "Its current data is moved aside, and stays on its volumes.")
        @endif
        <div class="option">
          @template.part.choice("target", "other", page.target(), "Another etcd in this namespace")
          <div class="fields">@template.part.field(form = form, name = "other", label = "Target", hint = "statefulset/NAME, deployment/NAME, etcdcluster/NAME or cozystack/NAME. It must exist, and may be empty.")</div>
        </div>
        @if(page.mayCreate())
          <div class="option">
            @template.part.choice("target", "new", page.target(), "A new EtcdCluster", "This needs etcd-operator. The cluster has no TLS.")
            <div class="fields">
              @template.part.field(form = form, name = "newName", label = "Name", initial = etcd.name() + "-restored")
              @template.part.field(form = form, name = "members", label = "Members", type = "number", initial = "3")
              @template.part.field(form = form, name = "version", label = "etcd version", initial = page.etcdVersion())
              @template.part.field(form = form, name = "volumeSize", label = "Volume size", initial = page.volumeSize())
            </div>
          </div>
        @endif
      </fieldset>
      @template.part.field(form = form, name = "clients", label = "Clients to stop", hint = "Such as deployment/kube-apiserver, statefulset/web. They are scaled to zero before etcd stops, and back when the restore ends.")
      <details open="${page.backups().isEmpty() || page.problem().isPresent()}">
        <summary>Store, login and time limit</summary>
        @template.part.otherDestination(page.defaults(), form, "from", "Read from", "Where the backup's record says")
        <small>With a backup, this reads its copy. With a time, it searches that store, which also works when the records are lost.</small>
        @template.part.secretFields(form)
        @template.part.choice(type = "checkbox", name = "resetPassword", value = "yes", chosen = form.field("resetPassword"), label = "Reset the password", hint = "The restored user gets the password in the Secret, if the old one is lost.")
        @template.part.choice(type = "checkbox", name = "allowForeign", value = "yes", chosen = form.field("allowForeign"), label = "Accept a backup of another etcd")
        @template.part.field(form = form, name = "timeLimit", label = "Time limit", initial = "30m")
      </details>
      <div class="row"><button class="primary">Start the dry run</button><span class="muted">It changes nothing, and shows what the restore would do.</span></div>
    </form>
  @else
    @template.part.notAllowed("restore these backups")
  @endif
`)
