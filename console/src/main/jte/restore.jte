@import dev.rekindle.console.page.*
@import dev.rekindle.console.restore.*
@import dev.rekindle.kubectl.view.Resource
@param Frame frame
@param RestorePage page
!{var restore = page.restore(); var resource = restore.resource(); var members = restore.list("/status/members"); var archives = restore.list("/status/archives");}
@template.part.layout(frame = frame, title = resource.phase() + ": restore " + resource.name(), body = @`
  <h1>Restore ${resource.name()}</h1>
  <p>Into @template.part.etcdLink(restore.target())</p>
  @template.part.problem(frame, page.problem())
  <div id="state" role="status">
    <p>@template.part.badge(resource.phase()) ${restore.message()}</p>
    @if(resource.is("/spec/cancel") && !resource.is("/status/terminal") && !resource.is("/spec/undo"))<p>It was cancelled, and stops as soon as that is safe.</p>@endif
    @if(resource.is("/spec/undo") && resource.is("/status/terminal") && !restore.hasEnded() && !restore.isDeletingArchives())<p>The controller checks the old data before it goes back to it.</p>@endif
    @if(resource.has("/status/undo/requestTime") && resource.phase().equals("RolledBack"))
      <p>Next: the revision went back, so restart every client that watches or caches.</p>
    @elseif(Display.remedy(resource).isPresent() && !resource.has("/status/undo/requestTime"))
      <p>Next: ${Display.remedy(resource).get()}</p>
    @endif
  </div>
  @template.part.changes(page)
  <div id="preflight">
    @if(restore.undoWasRefused())
      <p class="notice bad">${Display.sentence(resource.text("/status/undo/message"))}</p>
    @elseif(restore.hasEnded() && resource.has("/status/undo") && !resource.is("/status/undo/possible") && !resource.phase().equals("RolledBack"))
      <p class="muted">Going back to the old data is not possible. ${Display.sentence(resource.text("/status/undo/message"))}</p>
    @endif
    @template.part.preflight(restore)
  </div>
  @if(resource.phase().equals("Completed"))
    <section id="next">
      <h2>What to do next</h2>
      <ol>
        @for(var restart : restore.list("/status/aftermath/restart"))
          <li>Restart <strong><bdi>${restart.text("/what")}</bdi></strong>: <bdi>${restart.text("/why")}</bdi>.</li>
        @endfor
        <li>Check your application, then <a href="${restore.target().path()}">take a new backup</a>.</li>
        @if(!restore.keptArchives().isEmpty())<li>Delete the archives once you no longer need the old data.</li>@endif
        <li>Copy the <a href="${Links.withQuery("/activity", java.util.Map.of("namespace", resource.namespace()))}">activity</a> into the incident's notes.</li>
      </ol>
    </section>
  @endif
  @if(!members.isEmpty())
    <section id="members">
      <h2>Members</h2>
      <table>
        <thead><tr><th>Pod</th><th>State</th><th>Has</th><th>Key hash</th><th>Details</th></tr></thead>
        <tbody>
        @for(var member : members)
          <tr>
            <th scope="row">${member.text("/pod")}<small>${member.text("/role")}</small></th>
            <td>@template.part.badge(RestoreState.stateOf(member))</td>
            <td data-label="Has">${RestoreState.dataOf(member)}</td>
            <td data-label="Key hash"><code>${member.has("/hashKv") ? member.text("/hashKv") : "–"}</code></td>
            <td>@if(member.text("/state").equals("Restoring"))@template.part.progress(new Resource(member.json().at("/progress")), "Download of " + member.text("/pod"))@endif${member.text("/message")}</td>
          </tr>
        @endfor
        </tbody>
      </table>
    </section>
  @endif
  @if(resource.has("/status/stopped"))
    <section id="stopped">
      <h2>Clients and owners</h2>
      <table>
        <thead><tr><th>Object</th><th>State</th><th>Details</th></tr></thead>
        <tbody>
        @for(var stopped : restore.list("/status/stopped"))
          <tr>
            <th scope="row">${stopped.text("/object")}</th>
            <td>@template.part.badge(stopped.text("/state"))</td>
            <td>${stopped.text("/message")}</td>
          </tr>
        @endfor
        </tbody>
      </table>
    </section>
  @endif
  <section id="facts">
    <h2>${resource.phase().equals("Completed") ? "The proof" : "Facts"}</h2>
    <dl>
      @if(resource.phase().equals("Completed"))
        <dt>Verified</dt>
        <dd>Every page of the snapshot was checked before etcd started. Each restored member then granted a lease, and reported the key hash of the data that was written for it.</dd>
      @endif
      <dt>Created</dt>
      <dd>@template.part.time(resource.created())</dd>
      @if(resource.has("/status/timings/totalMilliseconds"))
        <dt>Took</dt>
        <dd>${Math.ceilDiv(resource.number("/status/timings/totalMilliseconds"), 1000)} s</dd>
      @endif
      @template.part.snapshot(resource)
      @if(resource.phase().equals("Completed") && resource.has("/status/aftermath/revision"))
        <dt>Now at</dt>
        <dd>Revision ${resource.number("/status/aftermath/revision")}, cluster ID ${resource.text("/status/aftermath/clusterId")}</dd>
      @endif
      @if(resource.phase().equals("Completed") && resource.has("/status/aftermath/lostSince"))
        <dt>Lost</dt>
        <dd>All writes after ${Display.time(resource.time("/status/aftermath/lostSince").get())}</dd>
      @endif
    </dl>
  </section>
  @if(!archives.isEmpty())
    <section id="archives">
      <h2>Archives</h2>
      <p class="muted">The data that this restore moved aside. It takes space on the members' volumes until you delete it.</p>
      <table>
        <thead><tr><th>Pod</th><th>State</th><th>Size</th><th>Directory</th></tr></thead>
        <tbody>
        @for(var archive : archives)
          <tr>
            <th scope="row">${archive.text("/pod")}</th>
            <td>@template.part.badge(archive.text("/state"))<small>${archive.text("/message")}</small></td>
            <td data-label="Size">${archive.has("/bytes") ? Display.size(archive.number("/bytes")) : "Not known"}</td>
            <td><code>${archive.text("/path")}</code></td>
          </tr>
        @endfor
        </tbody>
      </table>
    </section>
  @endif
`)
