@import dev.rekindle.console.page.Display
@param dev.rekindle.kubectl.view.Resource resource
@if(resource.has("/status/object"))
  <dt>Stored as</dt>
  <dd><bdi>${resource.text("/status/object/key")}</bdi> in ${resource.text("/status/object/destination")}${resource.is("/status/object/encrypted") ? ", encrypted" : ""}</dd>
@endif
@if(resource.has("/status/snapshot"))
  <dt>Snapshot</dt>
  <dd>${Display.count(resource.number("/status/snapshot/liveKeys"), "key")} at revision ${resource.number("/status/snapshot/revision")}, ${Display.size(resource.number("/status/snapshot/size"))}</dd>
@endif
