package dev.rekindle.controller.restore.source;

import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.ReplayReport;
import dev.rekindle.controller.restore.source.ForeignSnapshotReader.ForeignSnapshot;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.snapshot.SnapshotReport.Authentication;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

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
 * @param replay the changes to apply; until {@link #needsBuild} is false, object and snapshot describe the base, except for the revision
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
        List<String> warnings,
        Optional<ReplayReport> replay) {

    public ChosenSnapshot {
        warnings = List.copyOf(warnings);
    }

    /** Returns whether a Job has yet to build the snapshot. */
    public boolean needsBuild() {
        return replay.filter(report -> report.changes() == null).isPresent();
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

    /** Converts snapshot metadata to the records of the status. */
    public static final class SnapshotReports {
        /** The placeholder for an unknown digest. */
        public static final String UNKNOWN = "unknown";

        private SnapshotReports() {}

        public static SnapshotReport of(Manifest manifest) {
            Manifest.Content content = manifest.snapshot();
            return new SnapshotReport(
                    manifest.plain().size(),
                    manifest.plain().sha256(),
                    content.revision(),
                    boxed(compactRevision(content)),
                    content.hashKv().map(Manifest.Hash::hash).orElse(null),
                    content.statusHash(),
                    content.totalKeys(),
                    boxed(content.liveKeys()),
                    content.leases(),
                    content.storageVersion().orElse(null),
                    content.clusterVersion().orElse(null),
                    content.authEnabled(),
                    alarms(content.alarms()));
        }

        /** Describes an object without a manifest from the pages that were read, without counts or hashes. */
        static SnapshotReport of(StoredObject object, Optional<String> sha256, Optional<ForeignSnapshot> read) {
            long size = read.map(ForeignSnapshot::size).orElse(object.size());
            return new SnapshotReport(
                    size,
                    // The user's digest is that of the stored object, which may be compressed.
                    sha256.filter(_ -> size == object.size()).orElse(UNKNOWN),
                    read.map(ForeignSnapshot::revision).orElse(0L),
                    read.map(ForeignSnapshot::compactRevision)
                            .map(SnapshotReports::boxed)
                            .orElse(null),
                    null,
                    null,
                    0,
                    null,
                    null,
                    read.flatMap(ForeignSnapshot::storageVersion).orElse(null),
                    read.flatMap(ForeignSnapshot::clusterVersion).orElse(null),
                    read.map(found -> found.authentication() == Authentication.ENABLED)
                            .orElse(null),
                    read.map(ForeignSnapshot::alarms).orElseGet(List::of));
        }

        /** Returns what the preflight can assume of a snapshot that will be built from this base. */
        static SnapshotReport at(SnapshotReport base, long revision) {
            return new SnapshotReport(
                    base.size(),
                    base.sha256(),
                    revision,
                    null,
                    null,
                    null,
                    base.totalKeys(),
                    null,
                    null,
                    base.storageVersion(),
                    base.clusterVersion(),
                    base.authEnabled(),
                    base.alarms());
        }

        static SnapshotOrigin origin(Manifest manifest) {
            return new SnapshotOrigin(
                    manifest.backup().namespace(),
                    manifest.backup().cluster(),
                    manifest.source().clusterId(),
                    manifest.backup().clusterUid());
        }

        /** Prefers the compact revision of the key hash, because hashes are comparable only if it is equal. */
        private static OptionalLong compactRevision(Manifest.Content content) {
            return content.hashKv()
                    .filter(hash -> hash.compactRevision() >= 0)
                    .map(hash -> OptionalLong.of(hash.compactRevision()))
                    .orElse(content.hashKv().isPresent() ? OptionalLong.empty() : content.compactRevision());
        }

        private static @Nullable Long boxed(OptionalLong value) {
            return value.isPresent() ? value.getAsLong() : null;
        }

        /** Strips the member ID from entries such as {@code 8e9e05c52164694d:NOSPACE}. */
        private static List<String> alarms(List<String> alarms) {
            return alarms.stream()
                    .map(alarm -> alarm.substring(alarm.indexOf(':') + 1))
                    .distinct()
                    .toList();
        }
    }
}
