@import dev.rekindle.console.page.Display
@param dev.rekindle.kubectl.view.Resource progress
@param String label
@if(progress.has("/percent"))
  <progress max="100" value="${progress.number("/percent")}" aria-label="${label}"></progress>
  <small>${Display.size(progress.number("/bytesDone"))} of ${Display.size(progress.number("/bytesTotal"))}</small>
@endif
