package dev.rekindle.objectstore;

/**
 * Identifies one version of an object: a version ID (S3), a generation (GCS) or file attributes. Only the store that
 * issued it can interpret it.
 */
public record ObjectVersion(String value) {

    public ObjectVersion {
        if (value.isEmpty() || value.length() > ObjectKey.MAX_BYTES) {
            throw new IllegalArgumentException(
                    "an object version must have 1 to " + ObjectKey.MAX_BYTES + " characters");
        }
    }

    /**
     * Returns whether this matches a recorded version, which may be any string. {@code id@tag} also matches {@code
     * tag}, because listings of a versioned bucket return only the tag.
     */
    public boolean agreesWith(String noted) {
        return value.equals(noted) || value.endsWith("@" + noted) || noted.endsWith("@" + value);
    }

    @Override
    public String toString() {
        return value;
    }
}
