@import dev.rekindle.console.page.*
@param Frame frame
@param Problem page
@template.part.layout(frame = frame, title = page.title(), body = @`
  <h1>${page.title()}</h1>
  @template.part.problem(frame, java.util.Optional.of(page))
  <p><a href="/">Back to the overview</a></p>
`)
