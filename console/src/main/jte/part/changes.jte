@param dev.rekindle.console.restore.RestorePage page
<div id="changes" class="row">
  @for(var change : page.changes())
    <a id="${change.path()}" class="button" href="${page.restore().path()}/${change.path()}">${change.label()}</a>
  @endfor
</div>
