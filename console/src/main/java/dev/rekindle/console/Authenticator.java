package dev.rekindle.console;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.console.http.Origins;
import dev.rekindle.console.http.Request;
import dev.rekindle.console.http.Response;
import dev.rekindle.console.page.Frame;
import dev.rekindle.console.page.Problem;
import dev.rekindle.console.page.SignInPage;
import dev.rekindle.console.page.Site;
import dev.rekindle.console.session.Session;
import dev.rekindle.console.session.Sessions;
import dev.rekindle.console.session.SignIn;
import dev.rekindle.kubectl.failure.PluginException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Signs browsers in and out, and finds the session of a request. */
record Authenticator(Site site, Origins origins, SignIn method, Sessions sessions) {
    private static final Pattern OWN_PATH = Pattern.compile("(/[a-z0-9][-.a-z0-9]*){1,6}");

    /** Returns the session of the cookie, or that of a token which a proxy passed on. */
    Optional<Session> sessionOf(Request request) {
        Optional<String> token = request.header("Authorization")
                .filter(value -> value.regionMatches(true, 0, "Bearer ", 0, "Bearer ".length()))
                .or(() -> request.header("X-Forwarded-Access-Token"));
        if (token.isPresent() && method instanceof SignIn.ByToken) {
            return Optional.of(sessions.ofProxyToken(token.get(), () -> method.verify(token.get())));
        }
        return request.cookie(cookieName(request)).flatMap(id -> sessions.find(id, !request.isRefresh()));
    }

    Response form(Request request, Optional<Problem> problem) {
        return Frame.plain(site, Optional.empty())
                .render(
                        problem.map(Problem::status).orElse(401),
                        "signIn",
                        new SignInPage(method instanceof SignIn.ByToken, returnPath(request), problem));
    }

    Response signIn(Request request) {
        // For a second browser, or a sandboxed one that cannot read the sign-in file.
        if (method instanceof SignIn.ByCode byCode
                && request.optionalField("print").isPresent()
                && !origins.isCrossOrigin(request)) {
            byCode.printCode();
            return form(request, Optional.empty());
        }
        // Another site could sign the browser in as its own user. A code comes from a file, and admits only one user.
        if (method instanceof SignIn.ByToken && origins.isCrossOrigin(request)) {
            throw new PluginException(ExitCode.USAGE, "Forbidden", "the token was sent by another site", "");
        }
        String id = sessions.start(method.verify(request.field("secret")));
        // After a redirect, the browser would still count the file as the sender and withhold a SameSite cookie.
        return Frame.plain(site, Optional.empty())
                .render(200, "signedIn", returnPath(request))
                .withHeader("Set-Cookie", cookie(request, id));
    }

    Response signOut(Request request, Session session) {
        sessions.end(session);
        return Response.redirect("/").withHeader("Set-Cookie", cookie(request, "") + "; Max-Age=0");
    }

    /** Ends a session whose token the API server has rejected. A kubeconfig's login can recover, so it stays. */
    boolean endRejected(Session session) {
        if (method instanceof SignIn.ByToken) {
            sessions.end(session);
            return true;
        }
        return false;
    }

    private static String returnPath(Request request) {
        String path = request.isPost() ? request.field("return") : request.path();
        return OWN_PATH.matcher(path).matches() ? path : "/";
    }

    private String cookie(Request request, String value) {
        return cookieName(request) + "=" + value + "; Path=/; HttpOnly; SameSite=Strict"
                + (isHttps(request) ? "; Secure" : "");
    }

    /** Browsers share cookies between the ports of a host, so two consoles need two names. */
    private String cookieName(Request request) {
        int port = origins.of(request).orElseThrow().getPort();
        return isHttps(request) ? "__Host-rekindle-" + (port < 0 ? 443 : port) : "rekindle-" + (port < 0 ? 80 : port);
    }

    private boolean isHttps(Request request) {
        return origins.of(request).orElseThrow().getScheme().equals("https");
    }
}
