@param dev.rekindle.console.backup.BackupDefaults defaults
@param dev.rekindle.console.http.Request form
@param String name
@param String label
@param String none
<label>
  <span>${label}</span>
  <select name="${name}">
    <option value="">${none}</option>
    @for(var destination : defaults.destinations())
      <option value="${destination.name()}" selected="${destination.name().equals(form.field(name))}">${destination.name()} (${destination.ready() ? "ready" : "not ready"})</option>
    @endfor
  </select>
</label>
