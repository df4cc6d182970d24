@param dev.rekindle.console.backup.BackupDefaults defaults
@param dev.rekindle.console.http.Request form
<fieldset>
  <legend>Destination</legend>
  @for(var destination : defaults.destinations())
    @template.part.choice(name = "destination", value = destination.name(), label = destination.name(),
        chosen = form.optionalField("destination").or(defaults::destination).orElse(""),
        hint = (destination.ready() ? "Ready" : "Not ready") + (destination.ready() || destination.message().isEmpty() ? "" : ": " + destination.message())
            + (destination.location().isEmpty() ? "" : " · " + destination.location()))
  @else
    <p>No destination is listed for this namespace. An administrator must enable the namespace and allow it in a destination.</p>
  @endfor
  @if(defaults.destinations().size() > 1)
    @template.part.otherDestination(defaults, form, "copy", "Keep a copy in", "No copy")
  @endif
</fieldset>
