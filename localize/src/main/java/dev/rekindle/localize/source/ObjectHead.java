package dev.rekindle.localize.source;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * Object metadata from a GET response.
 *
 * @param ranges whether the server returned the requested range
 * @param size bytes of the whole object
 * @param entityTag a strong ETag, which later requests can require
 * @param lastModified the raw header, used only for comparison
 */
record ObjectHead(Ranges ranges, OptionalLong size, Optional<String> entityTag, Optional<String> lastModified) {
    /** How the server treats a range. */
    enum Ranges {
        /** 206: it sends the range. */
        SUPPORTED,
        /** 200: it would send everything. */
        IGNORED
    }

    /** Returns whether two responses can be for the same bytes. */
    boolean sameObject(ObjectHead other) {
        return (size.isEmpty() || other.size.isEmpty() || size.equals(other.size))
                && entityTag.equals(other.entityTag)
                && lastModified.equals(other.lastModified);
    }
}
