@import dev.rekindle.console.etcd.Timeline
@param Timeline timeline
@param String caption
@param java.util.function.ToLongFunction<dev.rekindle.kubectl.view.BackupSummary> value
<figure>
  <figcaption>${caption}</figcaption>
  <svg class="chart" viewBox="0 0 ${Timeline.WIDTH} ${Timeline.HEIGHT}" preserveAspectRatio="none" role="img" aria-label="A line over time. The table of backups has the same figures.">
    <polyline points="${timeline.points(value)}"></polyline>
    @for(var drop : timeline.drops())
      <line class="drop" x1="${timeline.x(drop.after())}" x2="${timeline.x(drop.after())}" y1="0" y2="${Timeline.HEIGHT}"></line>
    @endfor
  </svg>
</figure>
