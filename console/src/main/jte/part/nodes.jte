@import dev.rekindle.console.page.*
@param dev.rekindle.kubectl.view.ControlPlaneStatus plane
<section id="nodes">
  <h2>Nodes</h2>
  <p>${plane.describe(Display::relative)}.</p>
  @if(!plane.nodes().isEmpty())
    <table>
      <thead><tr><th>Node</th><th>State</th><th>Newest backup</th><th>Newest copy</th><th>Next run</th><th>Free space</th></tr></thead>
      <tbody>
      @for(var node : plane.nodes())
        !{var last = node.lastVerified();}
        <tr id="node-${node.name()}">
          <th scope="row">${node.name()}</th>
          <td>@template.part.badge(node.state().toString())</td>
          <td data-label="Newest backup">
            @if(last == null)
              <span class="toned bad">None</span>
            @else
              <a href="${Links.backup(last.namespace(), last.name())}">${Display.relative(last.time())}</a>
              <small>${Display.size(last.size())}, ${last.node().withFiles() ? "with" : "without"} the node's files</small>
            @endif
          </td>
          <td data-label="Newest copy">@for(var copy : node.copies())<div>${copy.describe(Display::relative)}</div>@else–@endfor</td>
          <td data-label="Next run">${node.nextRun() == null ? "–" : Display.relative(node.nextRun())}</td>
          <td class="number" data-label="Free space">${node.freeBytes() == null ? "–" : Display.size(node.freeBytes())}</td>
        </tr>
      @endfor
      </tbody>
    </table>
  @endif
</section>
