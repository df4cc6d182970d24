@import dev.rekindle.console.schedule.*
@import dev.rekindle.kubectl.operation.Schedules
@import java.time.Instant
@import java.util.List
@param dev.rekindle.console.page.Frame frame
@param ScheduleForm page
!{var etcd = page.defaults().etcd(); var form = page.form();}
!{var preset = form.optionalField("preset").orElse("hourly"); var keep = form.optionalField("keep").orElse("suggested");}
@template.part.layout(frame = frame, title = "Add a schedule for " + etcd, body = @`
  <h1>Add a schedule</h1>
  <p>For @template.part.etcdLink(etcd)</p>
  @template.part.problem(frame, page.problem())
  <div id="schedule" class="columns">
    <form class="card" method="post" action="${etcd.path()}/schedule" data-preview="${etcd.path()}/schedule/preview">
      @template.part.token(frame)
      <fieldset>
        <legend>How often</legend>
        <div class="fields">
          @template.part.choice("preset", "hourly", preset, "Hourly")
          @template.part.choice("preset", "daily", preset, "Daily")
          @template.part.choice("preset", "weekly", preset, "Weekly")
          @template.part.choice("preset", "cron", preset, "Own cron")
        </div>
        @template.part.field(form = form, name = "cron", label = "Cron expression", initial = "30 2 * * 1-5", hint = "Minute, hour, day, month and weekday; or @every 20m.", css = "cron")
        <div class="fields">
          <label class="weekday">
            <span>Day</span>
            <select name="weekday">
              @for(int day = 0; day < 7; day++)
                <option value="${day}" selected="${form.field("weekday").equals(String.valueOf(day))}">${CronText.DAYS.get(day)}</option>
              @endfor
            </select>
          </label>
          @template.part.field(form = form, name = "time", label = "Time of day", type = "time", initial = "03:00", css = "time-of-day")
          @template.part.field(form = form, name = "timeZone", label = "Time zone", initial = "UTC")
        </div>
      </fieldset>
      <fieldset>
        <legend>What to keep</legend>
        @template.part.choice("keep", "suggested", keep, "Suggested", "Many recent backups, and fewer old ones.")
        <div class="option">
          @template.part.choice("keep", "own", keep, "Own numbers")
          <div class="fields">
            @template.part.field(form = form, name = "keepLast", label = "The last", type = "number", initial = "10")
            @template.part.field(form = form, name = "keepHourly", label = "One per hour", type = "number")
            @template.part.field(form = form, name = "keepDaily", label = "One per day", type = "number")
            @template.part.field(form = form, name = "keepWeekly", label = "One per week", type = "number")
            @template.part.field(form = form, name = "keepMonthly", label = "One per month", type = "number")
            <label>
              <span>All younger than</span>
              <select name="minAge">
                @for(String age : ScheduleDraft.MIN_AGES)
                  <option value="${age}" selected="${form.field("minAge").equals(age)}">${age}</option>
                @endfor
              </select>
            </label>
          </div>
        </div>
        @template.part.choice("keep", "all", keep, "Everything")
        <div class="option">
          @template.part.choice(type = "checkbox", name = "continuous", value = "yes", chosen = form.field("continuous"), label = "Also record every change", hint = "For a restore to any second. The estimate does not include the changes.")
          <div class="fields">@template.part.field(form = form, name = "window", label = "How far back", initial = Schedules.DEFAULT_WINDOW, hint = "From 1m to 35d, such as 12h.")</div>
        </div>
      </fieldset>
      @template.part.destinationFields(page.defaults(), form)
      <details>
        <summary>Name, login and TLS</summary>
        @template.part.field(form = form, name = "name", label = "Name")
        @template.part.secretFields(form)
      </details>
      <div class="row">
        @if(page.allowed())<button class="primary">Add the schedule</button>@endif
        <button class="without-script" formaction="${etcd.path()}/schedule/preview">Update the preview</button>
      </div>
      @if(!page.allowed())@template.part.notAllowed("add a schedule for this etcd")@endif
    </form>
    <section id="preview">
      <h2>What this does</h2>
      <div id="summary" role="status">
        @if(page.advice().isPresent() && page.problem().isEmpty())<p class="notice warn">${page.advice().get().message()}</p>@endif
        @if(page.draft().isPresent())
          <p><strong>${page.draft().get().inWords()}.</strong> The first backup starts at once.</p>
          <p><strong>${page.draft().get().estimate(page.backupSize(), Instant.now())}</strong> It keeps ${Schedules.describe(page.draft().get().retention().orElse(null))}.</p>
        @endif
      </div>
      @if(page.draft().isPresent())
        <h3>The next runs</h3>
        <ol id="next-runs" class="number">
          @for(String run : page.draft().get().nextRuns(Instant.now()))<li>${run}</li>@endfor
        </ol>
      @endif
      @if(page.yaml().isPresent())
        <h3>For a repository</h3>
        <pre id="yaml">${page.yaml().get()}</pre>
        <div id="copy" class="row with-script"><button type="button" data-copy="yaml">Copy the YAML</button><span role="status"></span></div>
      @endif
    </section>
  </div>
`)
