package dev.rekindle.objectstore;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Object metadata for users who browse a bucket. It is informational: a restore relies on the manifest, and a file
 * store keeps no metadata.
 *
 * @param contentType a media type, e.g. {@code application/json}
 * @param values names of lower-case letters, digits and {@code -}, with printable ASCII values, so that none can inject
 *     a header; at most {@value #MAX_BYTES} bytes in total (S3's limit)
 */
public record Metadata(String contentType, SortedMap<String, String> values) {

    /** The maximum total size of names and values. */
    public static final int MAX_BYTES = 2048;

    /** A binary object without metadata. */
    public static final Metadata NONE = new Metadata("application/octet-stream", Map.of());

    public Metadata {
        requirePrintable("content type", contentType);
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        int bytes = 0;
        for (var entry : values.entrySet()) {
            if (!entry.getKey().matches("[a-z0-9-]+")) {
                throw new IllegalArgumentException("metadata name " + KeySyntax.quoted(entry.getKey())
                        + " may have lower-case letters, digits and '-' only");
            }
            requirePrintable("metadata value of " + entry.getKey(), entry.getValue());
            bytes += entry.getKey().length() + entry.getValue().length();
        }
        if (bytes > MAX_BYTES) {
            throw new IllegalArgumentException("metadata has " + bytes + " bytes, more than " + MAX_BYTES);
        }
    }

    /** Creates metadata from an unsorted map. */
    public Metadata(String contentType, Map<String, String> values) {
        this(contentType, new TreeMap<>(values));
    }

    private static void requirePrintable(String what, String value) {
        if (value.isEmpty() || !value.chars().allMatch(c -> c >= 0x20 && c < 0x7f)) {
            throw new IllegalArgumentException(what + " " + KeySyntax.quoted(value) + " is not printable ASCII");
        }
    }
}
