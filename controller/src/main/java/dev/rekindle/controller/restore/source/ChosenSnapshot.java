package dev.rekindle.controller.restore.source;

import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.StoredObjectReport;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The object version that a restore uses, and what is known about it.
 *
 * @param snapshot from the manifest; without a manifest, counts are 0 and hashes are absent
 * @param origin the etcd that it was taken from; empty if not recorded
 * @param takenAt the time after which writes are lost; empty if not recorded
 * @param bump the amount added to the revision; 0 for none
 * @param lastSeenRevision the highest known revision of this cluster
 * @param replaced the state of the running etcd; empty if it does not respond
 * @param lostRevisions a lower bound; empty if unknown
 */
public record ChosenSnapshot(
        StoredObjectReport object,
        SnapshotReport snapshot,
        Optional<SnapshotOrigin> origin,
        Optional<Instant> takenAt,
        long bump,
        OptionalLong lastSeenRevision,
        Optional<EtcdState> replaced,
        OptionalLong lostRevisions,
        List<String> warnings) {

    public ChosenSnapshot {
        warnings = List.copyOf(warnings);
    }

    /**
     * The etcd that a snapshot was taken from, at the time of the backup.
     *
     * @param clusterId lower-case hex
     * @param clusterUid of the EtcdCluster or StatefulSet
     */
    public record SnapshotOrigin(
            Optional<String> namespace, Optional<String> cluster, String clusterId, Optional<String> clusterUid) {}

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
}
