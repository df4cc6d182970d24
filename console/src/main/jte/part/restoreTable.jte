@import dev.rekindle.console.page.Display
@param java.util.List<dev.rekindle.console.restore.RestoreRow> restores
<table>
  <thead><tr><th>Restore</th><th>State</th><th>Into</th><th>Created</th><th>Archives</th><th>Details</th></tr></thead>
  <tbody>
  @for(var restore : restores)
    <tr>
      <th scope="row"><a href="${restore.path()}">${restore.name()}</a><small>${restore.source()}</small></th>
      <td>@template.part.badge(restore.dryRun() ? "Dry run" : restore.phase())</td>
      <td data-label="Into"><a href="${restore.target().path()}">${restore.target().toString()}</a><small>${restore.target().namespace()}</small></td>
      <td data-label="Created">@template.part.time(restore.created())</td>
      <td data-label="Archives">${restore.archiveBytes() > 0 ? Display.size(restore.archiveBytes()) : "–"}</td>
      <td>${restore.message()}</td>
    </tr>
  @endfor
  </tbody>
</table>
