@param String name
@param String value
@param String chosen
@param String label
@param String hint = ""
@param String type = "radio"
<label class="choice">
  <input type="${type}" name="${name}" value="${value}" checked="${value.equals(chosen)}">
  <span>${label}@if(!hint.isEmpty())<small>${hint}</small>@endif</span>
</label>
