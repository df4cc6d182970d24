package dev.rekindle.console.http;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The addresses under which the console answers. Other host names are refused, because any web page can point its own
 * name at 127.0.0.1.
 *
 * @param configured addresses of a proxy or an Ingress, such as {@code https://rekindle.example.com}
 */
public record Origins(List<URI> configured) {
    public static final Origins LOOPBACK_ONLY = new Origins(List.of());

    /** Any port is accepted, because a port-forward can change it. */
    private static final Pattern LOOPBACK = Pattern.compile("(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d{1,5})?");

    /** Returns the address that the request was sent to, if it is one of the console's. */
    public Optional<URI> of(Request request) {
        String host = request.host();
        return configured.stream()
                .filter(origin -> host.equals(origin.getAuthority()))
                .findFirst()
                .or(() -> LOOPBACK.matcher(host).matches()
                        ? Optional.of(URI.create("http://" + host))
                        : Optional.empty());
    }

    /** Returns whether a browser reports that a page of another site sent the request. */
    public boolean isCrossOrigin(Request request) {
        return request.header("Origin")
                .filter(sender -> Stream.concat(of(request).stream(), configured.stream())
                        .noneMatch(origin -> origin.toString().equals(sender)))
                .isPresent();
    }
}
