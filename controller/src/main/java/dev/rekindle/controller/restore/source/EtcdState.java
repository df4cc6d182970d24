package dev.rekindle.controller.restore.source;

import dev.rekindle.api.backup.SnapshotReport;

/**
 * A revision of one etcd cluster. Revisions are comparable only within a cluster ID, because a restore changes the ID
 * and bumps the revision.
 *
 * @param clusterId lower-case hex
 */
public record EtcdState(String clusterId, long revision) {

    /**
     * Returns the revision at which etcd starts from a snapshot. That is the compact revision if the newest rows were
     * compacted.
     */
    public static long revisionOf(SnapshotReport snapshot) {
        long compacted = snapshot.compactRevision() == null ? 0 : snapshot.compactRevision();
        return Math.max(1, Math.max(snapshot.revision(), compacted));
    }
}
