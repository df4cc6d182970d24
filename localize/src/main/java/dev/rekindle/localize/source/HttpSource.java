package dev.rekindle.localize.source;

import dev.rekindle.common.net.ProxyUrl;
import dev.rekindle.localize.failure.RestoreException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A snapshot at an {@code http} or {@code https} URL, usually a presigned object store URL. It is read with ranged GETs
 * that are pinned to the object's ETag. Redirects are not followed. The URL's query and the headers are secrets and
 * never appear in messages.
 *
 * @param url absolute, {@code http} or {@code https}, without user information
 * @param headers sent with every request
 * @param trustStore empty for the JDK's CAs
 * @param proxy empty for the JVM's proxy settings, which are usually none
 * @param renewal supplies a new URL and headers when these expire
 */
public record HttpSource(
        URI url,
        Map<String, String> headers,
        HttpLimits limits,
        Optional<SourceTrustStore> trustStore,
        Optional<ProxyUrl> proxy,
        TicketRenewalSource renewal)
        implements SnapshotSource {
    /**
     * Headers set by this code or the HTTP client. {@code If-Match} is allowed, because a presigned URL may require it
     * to pin an object without a version id.
     */
    private static final Set<String> RESERVED = Set.of(
            "accept-encoding",
            "connection",
            "content-length",
            "expect",
            "host",
            "if-none-match",
            "range",
            "transfer-encoding",
            "upgrade");

    /** Headers that {@code HttpURLConnection} would drop silently. */
    private static final Pattern RESTRICTED = Pattern.compile(
            "access-control-request-(headers|method)|content-transfer-encoding|keep-alive|origin|sec-.*|trailer|via",
            Pattern.CASE_INSENSITIVE);

    private static final String ALLOW_RESTRICTED = "sun.net.http.allowRestrictedHeaders";

    /** Rejects a URL or header that cannot be sent. The message names it but never quotes its value. */
    public HttpSource {
        String scheme = String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT);
        if (!scheme.equals("http") && !scheme.equals("https")) {
            throw new IllegalArgumentException("url: expected http:// or https://");
        }
        if (url.getHost() == null || url.getRawUserInfo() != null || url.getRawFragment() != null) {
            throw new IllegalArgumentException("url: expected a host, without user information or a # fragment");
        }
        Map<String, String> copy = new LinkedHashMap<>();
        headers.forEach((name, value) -> {
            requireHeader(name, value);
            copy.put(name, value);
        });
        headers = Map.copyOf(copy);
    }

    /** Creates a source that uses the JDK's trust store. */
    public HttpSource(URI url, Map<String, String> headers, HttpLimits limits) {
        this(url, headers, limits, Optional.empty(), Optional.empty(), TicketRenewalSource.NONE);
    }

    /** Creates a source with the default limits. */
    public static HttpSource of(URI url, Map<String, String> headers) {
        return new HttpSource(url, headers, HttpLimits.DEFAULT);
    }

    /** Returns a copy that trusts only these PEM-encoded CA certificates. */
    public HttpSource trusting(String pem) {
        return trusting(SourceTrustStore.of(pem));
    }

    /** Returns a copy that trusts these CAs. */
    public HttpSource trusting(SourceTrustStore other) {
        return new HttpSource(url, headers, limits, Optional.of(other), proxy, renewal);
    }

    /** Returns a copy that connects through a proxy. */
    public HttpSource through(ProxyUrl other) {
        return new HttpSource(url, headers, limits, trustStore, Optional.of(other), renewal);
    }

    /** Returns a copy with other limits. */
    public HttpSource withLimits(HttpLimits other) {
        return new HttpSource(url, headers, other, trustStore, proxy, renewal);
    }

    /** Returns a copy that continues with the next ticket when this one expires. */
    public HttpSource renewedBy(TicketRenewalSource other) {
        return new HttpSource(url, headers, limits, trustStore, proxy, other);
    }

    private static void requireHeader(String name, String value) {
        boolean token = !name.isEmpty() && name.chars().allMatch(HttpSource::isTokenCharacter);
        if (!token
                || RESERVED.contains(name.toLowerCase(Locale.ROOT))
                || (RESTRICTED.matcher(name).matches() && !Boolean.getBoolean(ALLOW_RESTRICTED))) {
            throw new IllegalArgumentException("header." + name + ": not a header that can be set");
        }
        if (!value.chars().allMatch(unit -> unit == '\t' || (unit >= ' ' && unit < 0x7f))) {
            throw new IllegalArgumentException("header." + name + ": its value has characters outside printable ASCII");
        }
    }

    /** RFC 9110, section 5.6.2. */
    private static boolean isTokenCharacter(int unit) {
        return (unit >= '0' && unit <= '9')
                || (unit >= 'a' && unit <= 'z')
                || (unit >= 'A' && unit <= 'Z')
                || "!#$%&'*+-.^_`|~".indexOf(unit) >= 0;
    }

    @Override
    public SnapshotStream open() throws RestoreException, InterruptedException {
        return RangedStream.open(new HttpObject(this), limits);
    }

    /** Returns scheme, host and path. Omits the query, which may contain a signature. */
    @Override
    public String describe() {
        String port = url.getPort() < 0 ? "" : ":" + url.getPort();
        String path = url.getRawPath() == null ? "" : url.getRawPath();
        return url.getScheme() + "://" + url.getHost() + port + path;
    }

    @Override
    public String toString() {
        return "HttpSource[" + describe() + ", " + headers.size() + " headers]";
    }

    /** Lets this process send headers such as {@code Origin}. Call it first: the JDK reads the setting only once. */
    public static void allowRestrictedHeaders() {
        System.setProperty(ALLOW_RESTRICTED, "true");
    }
}
