package dev.rekindle.controller.restore.preflight;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * A snapshot that fills the quota of the etcd that it is restored into. etcd compares the length of its database, free pages included, before each write of a key or a
 * lease (server/storage/quota.go), and the proof of a restore is such a write.
 */
final class QuotaWarning {
    /** An upper bound for the few pages that the restore and etcd's startup add to the database. */
    private static final long ADDED = 1L << 20;

    private static final long GIBIBYTE = 1L << 30;

    private QuotaWarning() {}

    /**
     * Warns if the snapshot fills the target's quota. etcd checks the database size, including free pages, before it
     * writes a key or lease (server/storage/quota.go), and verifying a restore needs such a write.
     */
    static Optional<String> of(long size, OptionalLong quota) {
        return quota.isEmpty() || size + ADDED < quota.getAsLong()
                ? Optional.empty()
                : Optional.of("the snapshot has " + size + " bytes, and the quota of this etcd is "
                        + quota.getAsLong()
                        + " bytes: the restored etcd will raise the alarm NOSPACE and reject its first write, so the restore"
                        + " will fail verification; set --quota-backend-bytes to at least " + enough(size)
                        + " first, or restore a backup that was taken after a defragmentation");
    }

    /** Adds 25% for growth and rounds up to whole GiB. */
    private static long enough(long size) {
        return Math.ceilDiv(size + size / 4, GIBIBYTE) * GIBIBYTE;
    }
}
