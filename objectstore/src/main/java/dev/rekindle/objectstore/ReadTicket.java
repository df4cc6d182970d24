package dev.rekindle.objectstore;

import dev.rekindle.common.net.ProxyUrl;
import java.net.URI;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lets its holder read one version of one object with {@code GET url} and these headers, connecting as the store does.
 * The query, the headers and the proxy's login are secrets.
 *
 * @param url {@code https}, {@code http} or {@code file}; its query may contain a signature
 * @param headers required on every request; the reader may add a range
 * @param expires the expiry time by the store's clock; empty for files
 * @param proxy empty to connect directly
 * @param trust empty for the JDK's CAs
 */
public record ReadTicket(
        URI url,
        SortedMap<String, String> headers,
        Optional<Instant> expires,
        Optional<ProxyUrl> proxy,
        Optional<Trust> trust) {
    /** What happens to the JDK's CAs if a store has its own. */
    public enum PublicCas {
        REPLACED,
        TRUSTED
    }

    /** A store's own CA certificates. */
    public record Trust(String pem, PublicCas publicCas) {}

    public ReadTicket {
        headers = Collections.unmodifiableSortedMap(new TreeMap<>(headers));
    }

    /** Creates a ticket for a direct connection with the JDK's CAs. */
    public ReadTicket(URI url, Map<String, String> headers, Optional<Instant> expires) {
        this(url, new TreeMap<>(headers), expires, Optional.empty(), Optional.empty());
    }

    /** Returns a copy with a store's connection settings. */
    public ReadTicket via(Optional<ProxyUrl> otherProxy, Optional<Trust> otherTrust) {
        return new ReadTicket(url, headers, expires, otherProxy, otherTrust);
    }

    /** Omits the query and the header values. */
    @Override
    public String toString() {
        return "ReadTicket[" + url.getScheme() + "://" + (url.getRawAuthority() == null ? "" : url.getRawAuthority())
                + url.getRawPath() + ", " + headers.size() + " headers, expires "
                + expires.map(Instant::toString).orElse("never") + "]";
    }
}
