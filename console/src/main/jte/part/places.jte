@param dev.rekindle.kubectl.view.BackupSummary backup
${backup.place()}
@for(var copy : backup.copies())
  @if(copy.phase().equals("Completed"))
    <small>copy in ${copy.destination()}</small>
  @else
    <small class="toned warn">no copy in ${copy.destination()}: ${copy.phase()}</small>
  @endif
@endfor
