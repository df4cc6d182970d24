package dev.rekindle.localize.request;

/** The owner and modes of the restored files. */
public sealed interface Ownership {
    /**
     * Uses owner and group of the old {@code member}, or else of the data directory, or of its parent if root creates it. Directories get 0700 and files
     * 0600. If that directory is set-group-ID and group-writable (Kubernetes' {@code fsGroup}), the group gets the
     * owner's permissions.
     */
    record Inherited() implements Ownership {}

    /** Uses these ids, with 0700 for directories and 0600 for files. Setting them must succeed. */
    record Given(int uid, int gid) implements Ownership {
        /** Rejects negative ids. */
        public Given {
            if (uid < 0 || gid < 0) {
                throw new IllegalArgumentException("uid " + uid + ", gid " + gid + ": must not be negative");
            }
        }
    }
}
