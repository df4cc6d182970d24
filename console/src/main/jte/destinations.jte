@import dev.rekindle.console.page.*
@param Frame frame
@param dev.rekindle.console.destination.DestinationsPage page
@template.part.layout(frame = frame, title = "Destinations", body = @`
  <h1>Destinations</h1>
  @if(page.offeredTo().isPresent())
    <p>Namespace ${page.offeredTo().get()} may use these. Their locations and findings need the role rekindle-destination-viewer.</p>
  @endif
  @for(var row : page.rows())
    !{var destination = row.summary();}
    <section id="destination-${destination.name()}">
      <h2>${destination.name()} @template.part.badge(destination.ready() ? "Ready" : "Not ready")</h2>
      @if(page.offeredTo().isEmpty())
        <p>${Display.sentence(destination.message())}</p>
        <dl>
          <dt>Location</dt>
          <dd>${destination.location()}</dd>
          <dt>Namespaces</dt>
          <dd>${destination.namespaces().equals("*") ? "All" : destination.namespaces().replace(",", ", ")}</dd>
          @if(row.probed().isPresent())
            <dt>Last probe</dt>
            <dd>@template.part.time(row.probed().get())</dd>
          @endif
        </dl>
      @endif
      @if(!row.findings().isEmpty())
        <table>
          <thead><tr><th>Check</th><th>Result</th><th>Details</th></tr></thead>
          <tbody>
          @for(var finding : row.findings())
            <tr><th scope="row">${finding.text("/check")}</th><td>@template.part.badge(finding.text("/verdict"))</td><td>${finding.text("/detail")}</td></tr>
          @endfor
          </tbody>
        </table>
      @endif
    </section>
  @else
    <p class="card">There is no destination. An administrator creates one as an EtcdBackupDestination.</p>
  @endfor
`)
