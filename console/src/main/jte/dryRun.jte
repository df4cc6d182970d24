@import dev.rekindle.console.page.*
@param Frame frame
@param dev.rekindle.console.restore.RestorePage page
!{var restore = page.restore(); var resource = restore.resource(); var target = restore.target();}
@template.part.layout(frame = frame, title = "Dry run for " + target, body = @`
  <h1>Dry run</h1>
  <p>For a restore into @template.part.etcdLink(target)</p>
  @template.part.problem(frame, page.problem())
  <div id="state" role="status">
    @if(!restore.hasEnded())
      <p>@template.part.badge("Checking") ${restore.message()}</p>
    @elseif(restore.succeeded())
      <p>@template.part.badge("Passed") No obstacle was found. etcd is unchanged so far.${page.isOutdated() ? " This result is too old to start a restore." : ""}</p>
    @else
      <p>@template.part.badge("Refused") ${resource.has("/status/preflight/obstacles/0") ? "The restore cannot start. etcd is unchanged." : Display.sentence(resource.message())}</p>
    @endif
  </div>
  <div id="preflight">@template.part.preflight(restore)</div>
  @if(restore.succeeded())
    <section id="plan" class="narrow">
      <h2>What the restore does</h2>
      <dl>
        <dt>${restore.createsTarget() ? "Creates" : "Replaces"}</dt>
        <dd>${restore.createsTarget() ? "" : "All data of "}<strong>${target.toString()}</strong> in namespace ${target.namespace()}, in cluster <strong><bdi>${frame.site().name()}</bdi></strong></dd>
        @template.part.snapshot(resource)
        @if(!restore.createsTarget())
          @if(resource.has("/status/aftermath/lostSince"))
            <dt>Loses</dt>
            <dd><strong>All writes after ${Display.time(resource.time("/status/aftermath/lostSince").get())}</strong> (${Display.relative(resource.time("/status/aftermath/lostSince").get())})</dd>
          @endif
          <dt>Keys</dt>
          @if(resource.has("/status/preflight/keys/lost"))
            <dd>${Display.number(resource.number("/status/preflight/keys/lost"))} lost, ${Display.number(resource.number("/status/preflight/keys/returning"))} recovered, ${Display.number(resource.number("/status/preflight/keys/reverted"))} reverted to an older value</dd>
          @else
            <dd>${resource.has("/status/preflight/keys/message") ? resource.text("/status/preflight/keys/message") : "Not compared, because etcd does not answer"}</dd>
          @endif
          <dt>Restarts</dt>
          <dd>${restore.pods()}; etcd is down meanwhile</dd>
          @if(resource.has("/spec/clients"))
            <dt>Stops</dt>
            <dd>${restore.stoppedObjects()}, until the restore ends</dd>
          @endif
          @if(resource.text("/spec/existingData").equals("Archive"))
            <dt>Old data</dt>
            <dd>Moved aside on its volumes${resource.text("/spec/rollback").equals("Never") ? "" : ", and moved back if the restore fails"}</dd>
          @endif
        @endif
      </dl>
    </section>
  @endif
  @if(page.startable())
    <form id="start" class="card narrow" method="post" action="${restore.path()}/start">
      @template.part.token(frame)
      <input type="hidden" name="uid" value="${resource.text("/metadata/uid")}">
      @template.part.typedName(target.name())
      <button class="danger">Restore now</button>
    </form>
  @endif
  @if(page.repeatable())
    <form id="repeat" class="row" method="post" action="${restore.path()}/repeat">@template.part.token(frame)<button>Repeat the dry run</button></form>
  @endif
  @template.part.changes(page)
`)
