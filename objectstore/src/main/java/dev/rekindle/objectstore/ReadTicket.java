package dev.rekindle.objectstore;

import java.net.URI;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lets its holder read one version of one object with {@code GET url} and these headers. The query and the headers are
 * secrets.
 *
 * @param url {@code https}, {@code http} or {@code file}; its query may contain a signature
 * @param headers required on every request; the reader may add a range
 * @param expires the expiry time by the store's clock; empty for files
 */
public record ReadTicket(URI url, SortedMap<String, String> headers, Optional<Instant> expires) {

    public ReadTicket {
        headers = Collections.unmodifiableSortedMap(new TreeMap<>(headers));
    }

    /** Creates a ticket from an unsorted map of headers. */
    public ReadTicket(URI url, Map<String, String> headers, Optional<Instant> expires) {
        this(url, new TreeMap<>(headers), expires);
    }

    /** Omits the query and the header values. */
    @Override
    public String toString() {
        return "ReadTicket[" + url.getScheme() + "://" + (url.getRawAuthority() == null ? "" : url.getRawAuthority())
                + url.getRawPath() + ", " + headers.size() + " headers, expires "
                + expires.map(Instant::toString).orElse("never") + "]";
    }
}
