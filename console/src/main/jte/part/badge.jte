@param String state
<span class="badge ${dev.rekindle.console.page.Display.tone(state)}">${state}</span>
