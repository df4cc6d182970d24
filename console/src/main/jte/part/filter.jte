@param String action
@param java.util.Optional<String> namespace
@param String label = ""
@param String filter = ""
<form id="filter" class="fields" method="get" action="${action}" role="search">
  <label><span>Namespace</span><input name="namespace" value="${namespace.orElse("")}" placeholder="${namespace.isEmpty() ? "all" : null}" autocapitalize="none"></label>
  @if(!label.isEmpty())
    <label><span>${label}</span><input type="search" name="q" value="${filter}" autocapitalize="none"></label>
  @endif
  <button>Show</button>
</form>
