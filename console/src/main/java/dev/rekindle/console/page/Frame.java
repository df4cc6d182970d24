package dev.rekindle.console.page;

import dev.rekindle.console.http.Response;
import dev.rekindle.console.session.Session;
import dev.rekindle.kubectl.terminal.Text;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What surrounds the content of a page.
 *
 * @param namespace the one that the navigation stays in; empty for all
 * @param notices why parts of the page are missing or old
 * @param refresh the interval at which the page updates itself; zero for never
 */
public record Frame(
        Site site,
        Optional<Session> session,
        String path,
        Optional<String> namespace,
        List<String> notices,
        Optional<Instant> readAt,
        Duration refresh) {
    private static final TemplateEngine TEMPLATES = TemplateEngine.createPrecompiled(ContentType.Html);

    /** Returns the frame of a page that reads nothing. */
    public static Frame plain(Site site, Optional<Session> session) {
        return new Frame(site, session, "", Optional.empty(), List.of(), Optional.empty(), Duration.ZERO);
    }

    /** Returns a link that keeps the namespace. */
    public String link(String target) {
        return Links.withQuery(target, Map.of("namespace", namespace.orElse("")));
    }

    public String formToken() {
        return session.map(Session::formToken).orElse("");
    }

    /** Renders a template of {@code src/main/jte}, which gets this frame and the page's model. */
    public Response render(int status, String template, Object page) {
        var html = new StringOutput();
        TEMPLATES.render(template + ".jte", Map.of("frame", this, "page", page), html);
        // The templates escape markup. This also shows control characters, which could reverse the text around them.
        return Response.of(status, "text/html", Text.printable(html.toString()));
    }
}
