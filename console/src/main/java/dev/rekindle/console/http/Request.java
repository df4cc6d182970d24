package dev.rekindle.console.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An HTTP request.
 *
 * @param fields the query of a GET, or the form of a POST
 */
public record Request(String method, String path, Map<String, String> fields, Headers headers) {
    private static final int MAX_BODY_BYTES = 64 * 1024;

    /** Reads a request, and throws IllegalArgumentException if it is too large or malformed. */
    static Request read(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            throw new IllegalArgumentException("too large");
        }
        URI uri = exchange.getRequestURI();
        String method = exchange.getRequestMethod();
        return new Request(
                method,
                requireNonNullElse(uri.getRawPath(), ""),
                decode(method.equals("POST") ? new String(body, UTF_8) : requireNonNullElse(uri.getRawQuery(), "")),
                exchange.getRequestHeaders());
    }

    private static Map<String, String> decode(String encoded) {
        return Stream.of(encoded.split("&"))
                .map(pair -> pair.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toUnmodifiableMap(
                        pair -> URLDecoder.decode(pair[0], UTF_8),
                        pair -> URLDecoder.decode(pair[1], UTF_8).strip(),
                        (_, last) -> last));
    }

    public boolean isPost() {
        return method.equals("POST");
    }

    /** Returns whether the page's script sent this request on its own. */
    public boolean isRefresh() {
        return header("X-Refresh").isPresent();
    }

    /** Returns a field, or an empty string. */
    public String field(String name) {
        return fields.getOrDefault(name, "");
    }

    /** Returns a field unless it is absent or empty. */
    public Optional<String> optionalField(String name) {
        return Optional.of(field(name)).filter(value -> !value.isEmpty());
    }

    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.getFirst(name));
    }

    /** Returns the host and port that the browser asked for. */
    public String host() {
        return header("Host").orElse("").toLowerCase(Locale.ROOT);
    }

    public Optional<String> cookie(String name) {
        return headers.getOrDefault("Cookie", List.of()).stream()
                .flatMap(line -> Stream.of(line.split(";")))
                .map(String::strip)
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> pair.substring(name.length() + 1))
                .findFirst();
    }
}
