package dev.rekindle.console.http;

import java.util.HashMap;
import java.util.Map;

/** An HTTP response with a text body. */
public record Response(int status, Map<String, String> headers, String body) {

    public static Response of(int status, String mediaType, String body) {
        return new Response(status, Map.of("Content-Type", mediaType + "; charset=utf-8"), body);
    }

    public static Response text(int status, String body) {
        return of(status, "text/plain", body + "\n");
    }

    /** Sends the browser to a page, so that a reload does not repeat a change. */
    public static Response redirect(String path) {
        return new Response(303, Map.of("Location", path), "");
    }

    public Response withHeader(String name, String value) {
        var all = new HashMap<>(headers);
        all.put(name, value);
        return new Response(status, Map.copyOf(all), body);
    }
}
