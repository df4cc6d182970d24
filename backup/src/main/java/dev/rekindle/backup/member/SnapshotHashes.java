package dev.rekindle.backup.member;

import dev.rekindle.snapshot.HashKv;
import java.io.IOException;
import java.util.Optional;

/** Computes the HashKV of a snapshot at its own revision for a given compact revision. */
@FunctionalInterface
public interface SnapshotHashes {

    /**
     * Returns the hash at a compact revision (-1 for none). Returns empty if the rows were not collected and there is
     * no local file, or if the snapshot is compacted further.
     */
    Optional<HashKv> compactedAt(long compactRevision) throws IOException;

    /** Returns whether the snapshot has a key that a client can read. */
    default boolean hasLiveKeys() {
        return true;
    }
}
