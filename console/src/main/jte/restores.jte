@param dev.rekindle.console.page.Frame frame
@param dev.rekindle.console.restore.RestoreListPage page
@template.part.layout(frame = frame, title = "Restores", body = @`
  <h1>Restores</h1>
  @template.part.filter("/restores", page.namespace())
  <div id="restores" class="card">
    @if(page.restores().total() == 0)
      <p>There is no restore. To start one, open an etcd in the overview.</p>
    @else
      @template.part.restoreTable(page.restores().rows())
      @template.part.pager(page.restores())
    @endif
  </div>
`)
