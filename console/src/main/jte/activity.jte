@import dev.rekindle.console.page.*
@param Frame frame
@param dev.rekindle.console.activity.ActivityPage page
@template.part.layout(frame = frame, title = "Activity", body = @`
  <h1>Activity</h1>
  @template.part.filter("/activity", page.namespace(), "Lines that contain", page.filter())
  <div id="activity" class="card">
    @if(page.lines().isEmpty())
      <p>Nothing is recorded.</p>
    @else
      @if(page.omitted() > 0)<p class="muted">${Display.count(page.omitted(), "older line")} omitted. Filter to see them.</p>@endif
      <pre id="lines">${page.text()}</pre>
      <div id="copy" class="row with-script"><button type="button" data-copy="lines">Copy the lines</button><span role="status"></span></div>
    @endif
  </div>
  <p class="muted">Only changes made in a console have a user's name. What this console deleted is listed until it ends. The API server's audit log is the authoritative record.</p>
`)
