@import dev.rekindle.console.page.Display
@param dev.rekindle.console.restore.RestoreState restore
!{var obstacles = restore.list("/status/preflight/obstacles");}
@if(!obstacles.isEmpty())
  <section id="obstacles">
    <h2>${Display.count(obstacles.size(), "obstacle")}</h2>
    @for(var obstacle : obstacles)
      <div class="notice bad">
        <p><strong>${obstacle.text("/reason")}</strong> <bdi class="muted">${obstacle.text("/where")}</bdi></p>
        <p>${Display.sentence(obstacle.text("/message"))}</p>
      </div>
    @endfor
  </section>
@endif
@for(var warning : restore.list("/status/preflight/warnings"))
  <p class="notice warn">Warning: ${Display.sentence(warning.text(""))}</p>
@endfor
