package dev.rekindle.localize.source;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * The HTTP proxy of a download. {@code toString} omits the login.
 *
 * @param login {@code user:password}, sent to the proxy with Basic authentication
 */
public record SourceProxy(String host, int port, Optional<String> login) {
    private static final int MAX_PORT = 65_535;

    /**
     * Parses {@code http://[user:password@]host:port}.
     *
     * @throws IllegalArgumentException for another form, without quoting it
     */
    public static SourceProxy parse(String text) {
        try {
            var url = new URI(text);
            if ("http".equals(url.getScheme())
                    && url.getHost() != null
                    && url.getPort() > 0
                    && url.getPort() <= MAX_PORT) {
                return new SourceProxy(
                        url.getHost(),
                        url.getPort(),
                        Optional.ofNullable(url.getUserInfo()).map(user -> user.contains(":") ? user : user + ":"));
            }
        } catch (URISyntaxException _) {
            // Its message would quote the password.
        }
        throw new IllegalArgumentException("a proxy must be http://host:port");
    }

    /** Returns a copy with this {@code user:password}. */
    public SourceProxy withLogin(String other) {
        return new SourceProxy(host, port, Optional.of(other));
    }

    /** Returns the value of {@code Proxy-Authorization}. */
    Optional<String> authorization() {
        return login.map(text -> "Basic " + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public String toString() {
        return "http://" + host + ":" + port;
    }
}
