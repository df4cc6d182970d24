package dev.rekindle.objectstore;

/**
 * The name of an object: segments joined by {@code /}, at most {@value #MAX_BYTES} bytes of UTF-8 (the limit of S3 and
 * GCS).
 *
 * <p>The constructor throws {@link IllegalArgumentException} for an empty or absolute key, an empty, {@code .} or
 * {@code ..} segment, control characters, backslashes and unpaired surrogates. A key therefore cannot escape its prefix
 * in any store.
 */
public record ObjectKey(String value) implements Comparable<ObjectKey> {

    /** The maximum key length in UTF-8. */
    public static final int MAX_BYTES = 1024;

    public ObjectKey {
        KeySyntax.check("object key", value);
    }

    /** Returns the last segment. */
    public String name() {
        return value.substring(value.lastIndexOf('/') + 1);
    }

    /** Appends a suffix, such as {@code .manifest.json}, to the last segment. */
    public ObjectKey withSuffix(String suffix) {
        return new ObjectKey(value + suffix);
    }

    /** Orders keys by their bytes in UTF-8, as buckets list them. */
    @Override
    public int compareTo(ObjectKey other) {
        return KeySyntax.compareUtf8(value, other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
