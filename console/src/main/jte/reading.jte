@param dev.rekindle.console.page.Frame frame
@param String page
@template.part.layout(frame = frame, title = "Waiting for the cluster", body = @`
  <h1>Waiting for the cluster</h1>
  <p class="notice warn">The API server ${page} has not answered yet. This page continues when it does.</p>
`)
