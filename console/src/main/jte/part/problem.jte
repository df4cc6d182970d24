@import dev.rekindle.console.page.*
@param Frame frame
@param java.util.Optional<Problem> problem
@if(problem.isPresent())
  <div id="problem" class="notice bad" role="alert">
    <p>${problem.get().message()}</p>
    @if(problem.get().next().startsWith("kubectl "))
      <p>Next: <code>${frame.site().command(problem.get().next())}</code></p>
    @elseif(!problem.get().next().isEmpty())
      <p>Next: ${frame.site().command(problem.get().next())}</p>
    @endif
  </div>
@endif
