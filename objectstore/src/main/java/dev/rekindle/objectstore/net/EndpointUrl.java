package dev.rekindle.objectstore.net;

import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses endpoint URLs. Supports hosts with an underscore, as in Docker Compose, which resolvers accept but {@link URI}
 * and the SDKs do not.
 */
public final class EndpointUrl {
    private static final String SCHEME_END = "://";
    private static final Pattern BARE = Pattern.compile("[A-Za-z0-9._:\\[\\]-]{1,253}");
    private static final Pattern UNDERSCORED = Pattern.compile("([A-Za-z0-9._-]*_[A-Za-z0-9._-]*)(:[0-9]{1,5})?");

    private EndpointUrl() {}

    /**
     * Parses user input. The {@link IllegalArgumentException} for invalid input quotes nothing that could be a
     * password.
     */
    public static URI parse(String text) {
        int end = text.indexOf(SCHEME_END);
        if (end < 0) {
            throw new IllegalArgumentException("an endpoint must start with https:// or http://"
                    + (BARE.matcher(text).matches() ? "; write http://" + text + " or https://" + text : ""));
        }
        try {
            // In a URL, an IPv6 zone starts with %25 (RFC 6874). Java would read the 25 as part of the zone name.
            String rest = text.substring(end).replaceFirst("^(://\\[[^]]*)%25", "$1%");
            return new URI(text.substring(0, end).toLowerCase(Locale.ROOT) + rest);
        } catch (URISyntaxException _) {
            throw new IllegalArgumentException("an endpoint must be a host with an optional port: https://host:port");
        }
    }

    /** Returns the host as written, if any. */
    public static Optional<String> host(URI url) {
        return Optional.ofNullable(url.getHost()).or(() -> underscored(url).map(parts -> parts.group(1)));
    }

    /** Returns whether the host contains an underscore. */
    public static boolean isUnderscored(URI url) {
        return underscored(url).isPresent();
    }

    /**
     * Replaces a host that contains an underscore with its address, and strips a trailing dot, which no certificate
     * has.
     */
    public static URI reachable(URI url, NameResolution names) throws ObjectStoreException {
        if (url.getHost() != null && url.getHost().endsWith(".")) {
            return URI.create(url.toString().replaceFirst("\\.(?=:[0-9]+/?$|/?$)", ""));
        }
        Optional<Matcher> parts = underscored(url);
        if (parts.isEmpty()) {
            return url;
        }
        String port = parts.get().group(2);
        try {
            return URI.create(url.getScheme()
                    + SCHEME_END
                    + literal(names.resolve(parts.get().group(1))[0])
                    + (port == null ? "" : port));
        } catch (UnknownHostException e) {
            throw new ObjectStoreException(
                    Kind.UNAVAILABLE, "the host of " + url + " cannot be resolved; check the endpoint and DNS", e);
        }
    }

    private static Optional<Matcher> underscored(URI url) {
        String authority = url.getRawAuthority();
        return url.getHost() != null || authority == null
                ? Optional.empty()
                : Optional.of(UNDERSCORED.matcher(authority)).filter(Matcher::matches);
    }

    private static String literal(InetAddress address) {
        return address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
    }
}
