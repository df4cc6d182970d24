package dev.rekindle.console;

import dev.rekindle.console.activity.Journal;
import dev.rekindle.console.http.Origins;
import dev.rekindle.console.http.Request;
import dev.rekindle.console.http.Response;
import dev.rekindle.console.page.Frame;
import dev.rekindle.console.page.Problem;
import dev.rekindle.console.page.Site;
import dev.rekindle.console.page.Visit;
import dev.rekindle.console.session.Session;
import dev.rekindle.console.session.Sessions;
import dev.rekindle.console.session.SignIn;
import dev.rekindle.kubectl.failure.PluginException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Answers a request: finds the user, checks the token of a change, runs the page, and turns failures into pages. */
final class ConsoleHandler implements Function<Request, Response> {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
    private static final Problem NO_SUCH_PAGE = new Problem(404, "Not found", "There is no such page.", "");
    private static final Problem FORGED = new Problem(
            403,
            "Not allowed",
            "This request did not come from a current page of the console. Nothing was changed.",
            "open the page again");

    private final Site site;
    private final Origins origins;
    private final Authenticator authenticator;
    private final Consumer<String> log;
    private final Router router;
    private final Map<String, Response> assets;

    ConsoleHandler(Site site, Origins origins, SignIn signIn, Sessions sessions, Consumer<String> log) {
        this.site = site;
        this.origins = origins;
        this.authenticator = new Authenticator(site, origins, signIn, sessions);
        this.log = log;
        this.router = new Router(new Journal(log));
        this.assets = Assets.of(site);
    }

    @Override
    public Response apply(Request request) {
        Response asset = assets.get(request.path());
        if (asset != null) {
            return asset;
        }
        try {
            if (request.isPost() && request.path().equals("/sign-in")) {
                return authenticator.signIn(request);
            }
            return authenticator
                    .sessionOf(request)
                    .map(session -> respond(request, session))
                    .orElseGet(() -> authenticator.form(request, Optional.empty()));
        } catch (PluginException e) {
            return authenticator.form(request, Optional.of(Problem.of(e)));
        }
    }

    private Response respond(Request request, Session session) {
        if (request.isPost() && (origins.isCrossOrigin(request) || !session.hasFormToken(request.field("token")))) {
            return show(Frame.plain(site, Optional.of(session)), FORGED);
        }
        if (request.isPost() && request.path().equals("/sign-out")) {
            return authenticator.signOut(request, session);
        }
        if (request.path().equals("/sign-in")) {
            return Response.redirect("/");
        }
        return router.match(request)
                .map(match -> run(match.handler(), new Visit(site, session, request, match.parameters())))
                .orElseGet(() -> show(Frame.plain(site, Optional.of(session)), NO_SUCH_PAGE));
    }

    private Response run(Function<Visit, Response> handler, Visit visit) {
        try {
            if (visit.request().isPost()) {
                // This fails after one timeout if the API server is silent. The typed client would retry for several.
                visit.cluster().requireInstalled();
            }
            Response response = handler.apply(visit);
            if (response.headers().containsKey("Location")) {
                visit.session().cache().expire();
            }
            return response;
        } catch (Visit.StillReading _) {
            return visit.render("reading", site.address(), RETRY_INTERVAL);
        } catch (RuntimeException e) {
            return failed(visit, visit.explain(e));
        }
    }

    private Response failed(Visit visit, RuntimeException failure) {
        if (!(failure instanceof PluginException known)) {
            // The message of an unknown failure may quote a request's credentials.
            log.accept("error: " + failure.getClass().getName() + " for "
                    + visit.request().path() + " at "
                    + Stream.of(failure.getStackTrace()).limit(5).toList());
            return show(
                    visit.frame(Duration.ZERO),
                    new Problem(500, "The console failed", "Its log has the details.", "report this if it persists"));
        }
        if (known.reason().equals("Unauthorized") && authenticator.endRejected(visit.session())) {
            throw known;
        }
        return show(visit.frame(Visit.isOutage(known) ? RETRY_INTERVAL : Duration.ZERO), Problem.of(known));
    }

    private static Response show(Frame frame, Problem problem) {
        return frame.render(problem.status(), "problem", problem);
    }
}
