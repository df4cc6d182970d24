package dev.rekindle.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.rekindle.console.http.Response;
import dev.rekindle.console.page.Site;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;

/** The stylesheet, script and icon. They hold no data, so they need no session. */
final class Assets {

    private Assets() {}

    static Map<String, Response> of(Site site) {
        return Map.of(
                "/assets/console.css",
                Response.of(200, "text/css", ":root { --hue: " + site.hue() + "; }\n" + read("console.css")),
                "/assets/console.js",
                Response.of(200, "text/javascript", read("console.js")),
                "/assets/icon.svg",
                Response.of(200, "image/svg+xml", read("icon.svg").replace("HUE", String.valueOf(site.hue()))));
    }

    private static String read(String name) {
        try (InputStream in = requireNonNull(Assets.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
