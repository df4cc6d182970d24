@import dev.rekindle.console.page.*
@param Frame frame
@param Confirmation page
@template.part.layout(frame = frame, title = page.title(), body = @`
  <h1>${page.title()}</h1>
  @template.part.problem(frame, page.problem())
  <form id="confirmation" class="card narrow" method="post" action="${frame.path()}">
    @template.part.token(frame)
    <input type="hidden" name="uid" value="${page.uid()}">
    @for(String consequence : page.consequences())
      <p>${consequence}</p>
    @endfor
    @if(page.allowed())
      @if(!page.choices().isEmpty())
        <fieldset>
          <legend>What to delete</legend>
          @for(var choice : page.choices())
            @template.part.choice(name = "choice", value = choice.value(), chosen = page.choices().getFirst().value(), label = choice.label(), hint = choice.consequence())
          @endfor
        </fieldset>
      @endif
      @if(!page.nameToType().isEmpty())
        @template.part.typedName(page.nameToType())
      @endif
      <div class="row"><button class="danger">${page.button()}</button><a href="${page.back()}">Back</a></div>
    @else
      @template.part.notAllowed("do this")
      <a href="${page.back()}">Back</a>
    @endif
  </form>
`)
