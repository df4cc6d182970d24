@import dev.rekindle.console.page.*
@import gg.jte.Content
@import java.util.List
@param Frame frame
@param String title
@param Content body
<!DOCTYPE html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <title>${title} · ${frame.site().name()} · Rekindle</title>
  <link rel="stylesheet" href="/assets/console.css">
  <link rel="icon" href="/assets/icon.svg">
  <script src="/assets/console.js" defer></script>
</head>
<body>
<a class="skip" href="#main">Skip to the content</a>
<header>
  <div><bdi class="cluster">${frame.site().name()}</bdi><small>Rekindle · ${frame.site().address()}</small></div>
  @if(frame.session().isPresent())
    <nav aria-label="Main">
      @for(var item : List.of(List.of("/", "Overview"), List.of("/restores", "Restores"), List.of("/destinations", "Destinations"), List.of("/activity", "Activity")))
        <a href="${frame.link(item.get(0))}" aria-current="${frame.path().equals(item.get(0)) ? "page" : null}">${item.get(1)}</a>
      @endfor
    </nav>
    <div class="user">
      <bdi>${frame.session().get().identity().name()}</bdi>
      @if(!frame.session().get().proxied())
        <form method="post" action="/sign-out">@template.part.token(frame)<button>Sign out</button></form>
      @endif
    </div>
  @endif
</header>
<div role="alert"><p id="offline" class="notice bad" hidden>The console does not answer, so this page may be out of date. Backups and restores continue without it.</p></div>
<main id="main" tabindex="-1" data-refresh="${frame.refresh().toSeconds()}">
  <div id="notices" role="status">
    @for(String notice : frame.notices())
      <p class="notice warn">${notice}</p>
    @endfor
  </div>
  <div id="content">${body}</div>
  @if(frame.readAt().isPresent())
    <small id="read-at">Read from the cluster at ${Display.time(frame.readAt().get())}.</small>
  @endif
</main>
</body>
</html>
