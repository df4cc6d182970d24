@param dev.rekindle.console.http.Request form
@param String name
@param String label
@param String type = "text"
@param String initial = ""
@param String hint = ""
@param String css = null
<label class="${css}">
  <span>${label}</span>
  <input type="${type}" name="${name}" value="${form.fields().getOrDefault(name, initial)}" autocomplete="off" autocapitalize="none" spellcheck="false">
  @if(!hint.isEmpty())<small>${hint}</small>@endif
</label>
