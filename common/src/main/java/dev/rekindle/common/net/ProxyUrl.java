package dev.rekindle.common.net;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * An HTTP proxy, {@code http://[user:password@]host:port}. {@code toString} omits the login.
 *
 * @param login the decoded {@code user:password}, which is a secret
 */
public record ProxyUrl(String host, int port, Optional<String> login) {
    private static final int MAX_PORT = 65_535;
    private static final String FORM = "a proxy must be http://host:port";

    /** Rejects another form without quoting it. */
    public static ProxyUrl of(URI url) {
        if (!"http".equals(url.getScheme()) || url.getHost() == null || url.getPort() < 1 || url.getPort() > MAX_PORT) {
            throw new IllegalArgumentException(FORM);
        }
        return new ProxyUrl(
                url.getHost(),
                url.getPort(),
                Optional.ofNullable(url.getUserInfo()).map(login -> login.contains(":") ? login : login + ":"));
    }

    /** Rejects another form without quoting it. */
    public static ProxyUrl parse(String text) {
        try {
            return of(new URI(text));
        } catch (URISyntaxException _) {
            // Its message would quote the password.
            throw new IllegalArgumentException(FORM);
        }
    }

    /** Returns a copy with this {@code user:password}. */
    public ProxyUrl withLogin(String other) {
        return new ProxyUrl(host, port, Optional.of(other));
    }

    /** Returns {@code http://host:port}. */
    public URI address() {
        return URI.create(toString());
    }

    public Optional<String> user() {
        return login.map(text -> text.substring(0, text.indexOf(':')));
    }

    public Optional<String> password() {
        return login.map(text -> text.substring(text.indexOf(':') + 1));
    }

    /** Returns the value of {@code Proxy-Authorization}. */
    public Optional<String> authorization() {
        return login.map(text -> "Basic " + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public String toString() {
        return "http://" + host + ":" + port;
    }
}
