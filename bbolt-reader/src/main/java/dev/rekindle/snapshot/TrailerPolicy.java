package dev.rekindle.snapshot;

/** What a scan requires of the SHA-256 that etcd appends to the pages of a snapshot. */
public enum TrailerPolicy {
    /** It must be present and match. The length is then known from the meta pages. */
    REQUIRED,
    /** It must match if present. A bare copy of a stopped member's {@code db} has none. */
    OPTIONAL,
    /**
     * It need not match, as with {@code etcdutl --skip-hash-check}, and the metas may differ from streamed ones. For a
     * snapshot that a tool has written to. The structure is still verified.
     */
    IGNORED
}
