package dev.rekindle.etcd;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A client URL of an etcd member, without credentials: {@code https://10.0.0.1:2379}.
 *
 * @param host any name that a resolver accepts, even if {@link URI} does not: {@code etcd_1}, {@code etcd.example.},
 *     {@code [fe80::1%eth0]}; for a socket, the name that its certificate must have
 * @param socket the Unix socket to connect to instead of host and port
 */
public record Endpoint(Scheme scheme, String host, int port, Optional<Path> socket) {
    private static final int DEFAULT_PORT = 2379;
    private static final Pattern URL = Pattern.compile(
            "(?:([A-Za-z]+)://)?(\\[[0-9A-Fa-f:.]+(?:%[A-Za-z0-9._~-]+)?]|[A-Za-z0-9._-]+)(?::([0-9]{1,5}))?/?");

    private static final Pattern SOCKET = Pattern.compile("unix(s?):(?://)?(.*)");

    /** Splits a URL into what etcdctl uses: scheme, host and port. It ignores user, path and query. */
    private static final Pattern ETCDCTL_URL =
            Pattern.compile("(?:([A-Za-z]+://)(?:[^/?#@]*@)?)?(\\[[^]/]*]|[^:/?#@]*)(:[0-9]+)?(?:[/?#][^@]*)?");

    /** The IPv6 zone separator in a URL (RFC 6874). */
    private static final String ZONE_IN_URL = "%25";

    /** The URL scheme. */
    public enum Scheme {
        /** Plaintext. */
        HTTP,
        /** TLS. */
        HTTPS
    }

    public Endpoint {
        if (host.isEmpty() || host.chars().anyMatch(c -> c <= ' ' || c == '/' || c == '@')) {
            throw new IllegalArgumentException("'" + host + "' is not a host name or address");
        }
        // Host names are case-insensitive, but IPv6 zones are not.
        host = host.startsWith("[") ? host : host.toLowerCase(Locale.ROOT);
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("port " + port + " of " + host + " is not between 1 and 65535");
        }
    }

    /** Creates a TCP endpoint. */
    public Endpoint(Scheme scheme, String host, int port) {
        this(scheme, host, port, Optional.empty());
    }

    /**
     * Parses every form that etcdctl takes, including {@code unix://} and {@code unixs://}. This reaches local sockets,
     * so it is only for what the user of this machine has typed.
     */
    public static Endpoint parseAsEtcdctl(String text, Scheme assumed) {
        Matcher socket = SOCKET.matcher(text.strip());
        if (socket.matches()) {
            return ofSocket(socket.group(1).isEmpty() ? assumed : Scheme.HTTPS, socket.group(2));
        }
        Matcher parts = ETCDCTL_URL.matcher(text.strip());
        if (!parts.matches() || (parts.group(1) == null && text.contains(":/"))) {
            throw invalid(text);
        }
        // Go takes brackets around any host, as in kubeadm's https://[127.0.0.1]:2379, and a port alone for this
        // machine.
        String host = parts.group(2).replaceFirst("^\\[([^:]+)]$", "$1");
        String port = Objects.requireNonNullElse(parts.group(3), "");
        return parse(
                Objects.requireNonNullElse(parts.group(1), "")
                        + (host.isEmpty() && !port.isEmpty() ? "localhost" : host)
                        + port,
                assumed);
    }

    private static Endpoint ofSocket(Scheme scheme, String path) {
        if (path.isEmpty() || path.endsWith("/") || path.startsWith("@")) {
            throw new IllegalArgumentException("endpoint: a Unix socket needs a file, as in unix:///run/etcd.sock"
                    + (path.startsWith("@") ? "; abstract sockets are not supported" : ""));
        }
        // etcdctl expects the file's name, without a port, in the certificate.
        String name = path.substring(path.lastIndexOf('/') + 1).replaceFirst(":[^:]*$", "");
        return new Endpoint(
                scheme,
                name.matches("[A-Za-z0-9._-]+") ? name : "socket.invalid",
                DEFAULT_PORT,
                Optional.of(Path.of(path)));
    }

    /**
     * Parses {@code https://host:2379}, or {@code host:2379} with a default scheme, like etcdctl. IPv6 addresses need
     * brackets. Throws {@link IllegalArgumentException} for invalid input.
     */
    public static Endpoint parse(String text, Scheme assumed) {
        Matcher parts = URL.matcher(text.strip().replace(ZONE_IN_URL, "%"));
        if (!parts.matches()) {
            throw invalid(text);
        }
        return new Endpoint(
                parts.group(1) == null ? assumed : scheme(parts.group(1), text),
                parts.group(2),
                parts.group(3) == null ? DEFAULT_PORT : Integer.parseInt(parts.group(3)));
    }

    /** Parses an advertised URL. Returns empty unless it is {@code http} or {@code https}. */
    public static Optional<Endpoint> ofUrl(String url) {
        try {
            return url.contains("://") ? Optional.of(parse(url, Scheme.HTTP)) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns whether {@link URI}, and therefore gRPC, rejects the host name. */
    boolean isInvalidUriHost() {
        try {
            return new URI("http://" + host).getHost() == null;
        } catch (URISyntaxException _) {
            return true;
        }
    }

    /** Returns the host as it appears in certificates: without a trailing dot or IPv6 zone. */
    String tlsName() {
        return host.endsWith(".") ? host.substring(0, host.length() - 1) : host.replaceFirst("%[^]]*", "");
    }

    @Override
    public String toString() {
        if (socket.isPresent()) {
            return (scheme == Scheme.HTTPS ? "unixs://" : "unix://") + socket.get();
        }
        return scheme.name().toLowerCase(Locale.ROOT) + "://" + host.replace("%", ZONE_IN_URL) + ":" + port;
    }

    private static Scheme scheme(String name, String text) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "http" -> Scheme.HTTP;
            case "https" -> Scheme.HTTPS;
            default -> throw invalid(text);
        };
    }

    private static IllegalArgumentException invalid(String text) {
        String shown = text.length() > 100 || text.contains("@") ? "this" : "'" + text + "'";
        return new IllegalArgumentException("endpoint: " + shown
                + " is not of the form http://host:port, https://host:port or host:port"
                + (text.contains("::") ? ", with an IPv6 address in brackets" : ""));
    }
}
