@import dev.rekindle.console.page.Display
@param java.time.Instant time
<time datetime="${time.toString()}">${Display.time(time)}</time> <small>${Display.relative(time)}</small>
