package dev.rekindle.objectstore;

import java.net.URI;
import java.util.Optional;

/** An HTTP proxy, {@code http://[user:password@]host:port}. {@code toString} omits the login. */
public record ProxyUrl(URI url) {
    private static final int MAX_PORT = 65_535;

    /** Rejects another form without quoting it. */
    public ProxyUrl {
        if (!"http".equals(url.getScheme()) || url.getHost() == null || url.getPort() < 1 || url.getPort() > MAX_PORT) {
            throw new IllegalArgumentException("a proxy must be http://host:port");
        }
    }

    /** Returns {@code http://host:port}. */
    public URI address() {
        return URI.create("http://" + url.getHost() + ":" + url.getPort());
    }

    /** Returns the decoded {@code user:password}, which is a secret. */
    public Optional<String> login() {
        return Optional.ofNullable(url.getUserInfo()).map(login -> login.contains(":") ? login : login + ":");
    }

    public Optional<String> user() {
        return login().map(login -> login.substring(0, login.indexOf(':')));
    }

    public Optional<String> password() {
        return login().map(login -> login.substring(login.indexOf(':') + 1));
    }

    @Override
    public String toString() {
        return address().toString();
    }
}
