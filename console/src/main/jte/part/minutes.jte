@import dev.rekindle.console.page.Display
@param dev.rekindle.console.etcd.EtcdPage page
@param dev.rekindle.console.etcd.ChangeChart chart
@param java.util.List<dev.rekindle.api.schedule.ContinuousReport.Minute> minutes
@param String id
<table id="${id}">
  <thead><tr><th>Minute</th><th>Changes</th><th>Of them deletions</th><th><span class="for-readers">Actions</span></th></tr></thead>
  <tbody>
  @for(var minute : minutes)
    <tr id="${id}-${minute.time().getEpochSecond()}">
      <th scope="row">${Display.time(minute.time())}</th>
      <td class="number" data-label="Changes">${Display.number(minute.changes())}</td>
      <td class="number" data-label="Of them deletions">${Display.number(minute.deletions())}</td>
      <td>@if(!chart.canRestoreBefore(minute))The time just before this cannot be restored.@elseif(page.buttons().restore())<a href="${chart.restoreLink(page.etcd(), minute)}">Restore to just before this: ${Display.time(minute.before())}</a>@endif</td>
    </tr>
  @endfor
  </tbody>
</table>
