@import dev.rekindle.console.page.*
@param Frame frame
@param java.util.List<dev.rekindle.kubectl.view.Trouble> troubles
@for(var trouble : troubles)
  <div class="notice bad">
    <p>${Display.sentence(trouble.message())}</p>
    <p>Next: <code>${frame.site().command(trouble.next())}</code></p>
  </div>
@endfor
