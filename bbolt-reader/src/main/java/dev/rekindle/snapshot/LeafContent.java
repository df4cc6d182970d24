package dev.rekindle.snapshot;

/** The kind of content in a leaf, inferred from its entries before its bucket is known. */
enum LeafContent {
    /** Row keys, and every value is a valid KeyValue. */
    ROWS(2),
    /** Row keys, and at least one value is not a valid KeyValue. */
    INVALID_ROWS(3),
    /** Leases keyed by their ids. */
    LEASES(4),
    /** Entries that matter only for the hash. */
    PLAIN(5),
    /** Buckets, or entries whose values are needed later. The leaf's bytes are kept. */
    KEPT(6),
    /** Buckets, although the root is another page and has no nested buckets: a stale root. */
    NESTED(9);

    private final int code;

    LeafContent(int code) {
        this.code = code;
    }

    /** Returns the code used in a {@link PageIndex}. */
    int code() {
        return code;
    }

    static LeafContent of(int code) {
        for (LeafContent content : values()) {
            if (content.code == code) {
                return content;
            }
        }
        throw new IllegalArgumentException("unknown leaf content code " + code);
    }
}
