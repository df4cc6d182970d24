@import dev.rekindle.console.page.*
@param Frame frame
@param SignInPage page
@template.part.layout(frame = frame, title = "Sign in", body = @`
  <h1>Sign in</h1>
  @template.part.problem(frame, page.problem())
  <form id="sign-in" class="card narrow" method="post" action="/sign-in">
    <input type="hidden" name="return" value="${page.returnPath()}">
    <label>
      <span>${page.byToken() ? "Token" : "One-time code"}</span>
      <input type="${page.byToken() ? "password" : "text"}" name="secret" required autofocus autocomplete="off" spellcheck="false">
    </label>
    @if(page.byToken())
      <p class="muted">Any bearer token that the API server accepts, such as one from <code>kubectl create token ACCOUNT</code>. The console acts with its rights.</p>
    @else
      <p class="muted">The terminal that runs <code>kubectl rekindle console</code> shows it.</p>
    @endif
    <div class="row">
      <button class="primary">Sign in</button>
      @if(!page.byToken())<button name="print" value="code" formnovalidate>Print a code in the terminal</button>@endif
    </div>
  </form>
`)
