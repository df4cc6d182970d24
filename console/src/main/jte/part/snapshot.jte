@import dev.rekindle.console.page.Display
@param dev.rekindle.kubectl.view.Resource resource
@for(var line : dev.rekindle.kubectl.view.ReplayText.of(resource, Display::time).entrySet())
  <dt>${line.getKey()}</dt>
  <dd>${line.getValue()}</dd>
@endfor
@if(resource.has("/status/replay"))
  <dt>Read from</dt>
  <dd>${resource.text("/status/object/destination")}</dd>
@elseif(resource.has("/status/object"))
  <dt>Stored as</dt>
  <dd><bdi>${resource.text("/status/object/key")}</bdi> in ${resource.text("/status/object/destination")}${resource.is("/status/object/encrypted") ? ", encrypted" : ""}</dd>
@endif
@if(resource.has("/status/snapshot"))
  <dt>${resource.has("/status/replay") && !resource.has("/status/replay/changes") ? "The base has" : "Snapshot"}</dt>
  <dd>${Display.count(resource.number("/status/snapshot/liveKeys"), "key")} at revision ${resource.number("/status/snapshot/revision")}, ${Display.size(resource.number("/status/snapshot/size"))}</dd>
@endif
