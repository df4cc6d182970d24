@import dev.rekindle.console.page.*
@param Slice<?> slice
@if(slice.total() > slice.rows().size())
  <nav id="pager" class="row" aria-label="Pages">
    <span>${Display.number(slice.first() + 1)} to ${Display.number(slice.first() + slice.rows().size())} of ${Display.number(slice.total())}</span>
    @if(slice.previous().isPresent())<a class="button" rel="prev" href="${slice.previous().get()}">Previous</a>@endif
    @if(slice.next().isPresent())<a class="button" rel="next" href="${slice.next().get()}">Next</a>@endif
  </nav>
@endif
