package dev.rekindle.controller.restore.source;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.SourceReport;
import dev.rekindle.api.backup.Verification.Layer;
import dev.rekindle.api.backup.Verification.Result;
import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RevisionBump;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.source.ChosenSnapshot.SnapshotOrigin;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The revisions that clients of a target may have seen; a restore must start above them. Each restore changes the
 * cluster ID and bumps the revision, so backups match by name or ID, and earlier restores count too.
 *
 * @param target the name of the etcd
 * @param running its current state; empty if it did not respond
 * @param backups all backups in the namespace
 * @param restores all restores in the namespace
 */
record RevisionHistory(
        String target, Optional<EtcdState> running, List<BackupRevision> backups, List<EtcdRestore> restores) {
    /** Covers writes after the last known revision: 1,000 writes a second for eleven days. */
    static final long MARGIN = 1_000_000_000;

    /**
     * The cap for a revision known only from a manifest. It is far above any real revision, and keeps a forged manifest
     * from exhausting etcd's revision range.
     */
    static final long MAX_UNVERIFIED_REVISION = 1_000_000_000_000_000L;

    /** Reads the history of a restore's target. */
    static RevisionHistory read(KubernetesClient client, EtcdRestore restore, Optional<EtcdState> running) {
        String namespace = restore.getMetadata().getNamespace();
        return new RevisionHistory(
                Targets.reference(restore).name(),
                running,
                PagedList.of(client.resources(EtcdBackup.class).inNamespace(namespace))
                        .flatMap(backup -> BackupRevision.of(backup).stream())
                        .toList(),
                PagedList.of(client.resources(EtcdRestore.class).inNamespace(namespace))
                        .toList());
    }

    /** Returns the highest known revision of the snapshot's cluster or of the target. */
    OptionalLong highest(Optional<SnapshotOrigin> origin, Optional<EtcdState> snapshot) {
        LongStream backedUp = backups.stream()
                .filter(backup -> backup.revision() > 0 && isOf(backup, origin))
                .mapToLong(backup ->
                        backup.isVerified() ? backup.revision() : Math.min(backup.revision(), MAX_UNVERIFIED_REVISION));
        LongStream restored = restoresOfTarget().flatMapToLong(status -> startRevision(status).stream());
        LongStream reported = Stream.concat(snapshot.stream(), running.stream()).mapToLong(EtcdState::revision);
        return LongStream.concat(reported, LongStream.concat(backedUp, restored))
                .max();
    }

    /** Matches by name only, because an EtcdCluster and its StatefulSet are the same etcd. */
    Stream<EtcdRestoreStatus> restoresOfTarget() {
        return restores.stream()
                .filter(restore -> Targets.reference(restore).name().equals(target))
                .flatMap(restore -> Optional.ofNullable(restore.getStatus()).stream());
    }

    private boolean isOf(BackupRevision backup, Optional<SnapshotOrigin> origin) {
        return backup.name().equals(Optional.of(target))
                || origin.filter(of -> backup.clusterId().equals(Optional.of(of.clusterId())))
                        .isPresent()
                || origin.flatMap(SnapshotOrigin::cluster)
                        .filter(name -> backup.name().equals(Optional.of(name)))
                        .isPresent();
    }

    /**
     * Returns the revision at which a restored etcd started; empty if no pod got the snapshot. An unverified etcd may
     * still have served clients, so its revision is computed from the snapshot and the bump.
     */
    static OptionalLong startRevision(EtcdRestoreStatus status) {
        AftermathReport aftermath = status.aftermath();
        if (aftermath != null && aftermath.revision() != null) {
            return OptionalLong.of(aftermath.revision());
        }
        return aftermath == null
                        || aftermath.revisionBump() == null
                        || status.snapshot() == null
                        || status.token() == null
                ? OptionalLong.empty()
                : OptionalLong.of(EtcdState.revisionOf(status.snapshot()) + aftermath.revisionBump());
    }

    /**
     * Returns the revision bump that the spec asks for.
     *
     * @throws ProblemException if the bumped revision would overflow
     */
    static long bump(RevisionBump wanted, long snapshot, OptionalLong highest) throws ProblemException {
        try {
            long bump = switch (wanted.mode()) {
                case NONE -> 0;
                case FIXED -> wanted.amount() == null ? MARGIN : wanted.amount();
                case AUTO -> Math.addExact(Math.max(0, Math.subtractExact(highest.orElse(0), snapshot)), MARGIN);
            };
            if (bump > 0) {
                Math.addExact(snapshot, bump);
            }
            return bump;
        } catch (ArithmeticException e) {
            throw new ProblemException(
                    Reason.REVISION_MISMATCH,
                    "the snapshot's revision " + snapshot + " cannot be raised: with "
                            + (highest.isPresent()
                                    ? "the highest known revision, " + highest.getAsLong() + ", and "
                                    : "")
                            + "a margin it exceeds etcd's maximum (" + Long.MAX_VALUE
                            + "), so a recorded revision is invalid; check the EtcdBackups and EtcdRestores of this"
                            + " etcd, or set spec.revisionBump.mode: None and restart every client that watches",
                    e);
        }
    }

    /**
     * The revision data of an EtcdBackup. It is kept instead of the resource, because there may be thousands.
     *
     * @param name of the etcd; empty if not recorded
     * @param revision the highest seen during the backup; 0 for none
     * @param isVerified false if the data comes only from a discovered manifest, which anyone with write access can forge
     * @param sha256 of the snapshot; empty if there is none
     */
    record BackupRevision(
            Optional<String> name,
            Optional<String> clusterId,
            long revision,
            boolean isVerified,
            Instant time,
            Optional<String> sha256) {

        static Optional<BackupRevision> of(EtcdBackup backup) {
            return Optional.ofNullable(backup.getStatus()).map(BackupRevision::of);
        }

        private static BackupRevision of(EtcdBackupStatus status) {
            boolean isDiscovered = status.discovered() != null;
            Optional<SourceReport> source = Optional.ofNullable(status.source());
            // A discovered backup that failed does not match its manifest.
            Optional<SnapshotReport> snapshot = Optional.ofNullable(status.snapshot())
                    .filter(_ -> !isDiscovered || status.phase() == BackupPhase.COMPLETED);
            long linearizable = isDiscovered
                    ? 0
                    : source.map(SourceReport::linearizableRevision).orElse(0L);
            return new BackupRevision(
                    Optional.ofNullable(status.cluster()),
                    source.map(SourceReport::clusterId),
                    Math.max(linearizable, snapshot.map(EtcdState::revisionOf).orElse(0L)),
                    !isDiscovered || isStructureVerified(status),
                    Optional.ofNullable(status.completionTime()).orElse(Instant.EPOCH),
                    snapshot.map(SnapshotReport::sha256));
        }

        private static boolean isStructureVerified(EtcdBackupStatus status) {
            return status.phase() == BackupPhase.COMPLETED
                    && status.verification().stream()
                            .anyMatch(one -> one.layer() == Layer.STRUCTURE && one.result() == Result.PASSED);
        }

        Optional<EtcdState> state() {
            return clusterId.map(id -> new EtcdState(id, revision));
        }
    }

    /**
     * Computes a lower bound for the revisions that a restore discards. Revisions can be subtracted only within one cluster
     * ID. If etcd was restored since the snapshot, the writes after each restore are summed and the bumps are left out.
     */
    record LostRevisions(RevisionHistory history) {

        private record ClusterIdAtTime(Instant time, String clusterId) {}

        /**
         * Returns the revisions lost since a snapshot, or empty if unknown. Returns 0 only if the running etcd confirms it.
         */
        OptionalLong since(EtcdState snapshot) {
            var written = new ArrayList<Long>();
            Optional<EtcdState> replaced = replaced().flatMap(id -> latest(id, snapshot));
            Optional<EtcdState> end = traceBack(replaced, snapshot.clusterId(), written);
            // Even if the chain of restores is unknown, later writes to the snapshot's own cluster are lost.
            end.or(() -> latest(snapshot.clusterId(), snapshot))
                    .ifPresent(last -> written.add(last.revision() - snapshot.revision()));
            if (written.stream().anyMatch(revisions -> revisions >= RevisionHistory.MARGIN)) {
                // Too many to be writes: the revision was bumped manually and the cluster ID was kept.
                return OptionalLong.empty();
            }
            long lost = written.stream()
                    .mapToLong(revisions -> Math.max(0, revisions))
                    .sum();
            boolean isCertain = end.isPresent() && replaced.equals(history.running());
            return lost > 0 || isCertain ? OptionalLong.of(lost) : OptionalLong.empty();
        }

        /**
         * Follows restores back to a cluster and collects the revisions written after each.
         *
         * @return that cluster's state in the snapshot that was restored, or {@code from} if there was no restore; empty if
         *     the chain is broken
         */
        private Optional<EtcdState> traceBack(Optional<EtcdState> from, String clusterId, List<Long> written) {
            Optional<EtcdState> state = from;
            for (int i = 0; i <= history.restores().size() && state.isPresent(); i++) {
                EtcdState last = state.get();
                if (last.clusterId().equals(clusterId)) {
                    return state;
                }
                Optional<EtcdRestoreStatus> creatingRestore = creatingRestore(last.clusterId());
                if (creatingRestore.isPresent()) {
                    written.add(last.revision()
                            - RevisionHistory.startRevision(creatingRestore.get())
                                    .orElse(last.revision()));
                }
                state = creatingRestore.flatMap(this::source);
            }
            return Optional.empty();
        }

        /** Returns the cluster ID of the running etcd, else the newest one known under the target's name. */
        private Optional<String> replaced() {
            Stream<ClusterIdAtTime> backedUp = verifiedBackups()
                    .filter(backup -> backup.name().equals(Optional.of(history.target())))
                    .flatMap(backup -> backup.clusterId().stream().map(id -> new ClusterIdAtTime(backup.time(), id)));
            Stream<ClusterIdAtTime> creatingRestore = history.restoresOfTarget()
                    .filter(status -> status.completionTime() != null)
                    .flatMap(status -> clusterId(status)
                            .map(id -> new ClusterIdAtTime(Objects.requireNonNull(status.completionTime()), id))
                            .stream());
            return history.running()
                    .map(EtcdState::clusterId)
                    .or(() -> Stream.concat(backedUp, creatingRestore)
                            .filter(sighting -> creatingRestore(sighting.clusterId())
                                    .filter(status -> status.phase() == RestorePhase.ROLLED_BACK)
                                    .isEmpty())
                            .max(Comparator.comparing(ClusterIdAtTime::time))
                            .map(ClusterIdAtTime::clusterId));
        }

        /** Returns the highest known revision of a cluster. */
        private Optional<EtcdState> latest(String clusterId, EtcdState snapshot) {
            Stream<EtcdState> states = Stream.concat(
                    verifiedBackups().flatMap(backup -> backup.state().stream()),
                    Stream.concat(history.running().stream(), Stream.of(snapshot)));
            LongStream startRevision = creatingRestore(clusterId).stream()
                    .flatMapToLong(status -> RevisionHistory.startRevision(status).stream());
            return LongStream.concat(
                            states.filter(state -> state.clusterId().equals(clusterId))
                                    .mapToLong(EtcdState::revision),
                            startRevision)
                    .boxed()
                    .max(Comparator.naturalOrder())
                    .map(revision -> new EtcdState(clusterId, revision));
        }

        /** Returns the restore that created a cluster. */
        private Optional<EtcdRestoreStatus> creatingRestore(String clusterId) {
            return history.restores().stream()
                    .flatMap(restore -> Optional.ofNullable(restore.getStatus()).stream())
                    .filter(status -> clusterId(status).equals(Optional.of(clusterId)))
                    .findFirst();
        }

        /** Returns the state that a restore started from; empty if no backup of its snapshot is known. */
        private Optional<EtcdState> source(EtcdRestoreStatus restore) {
            return Optional.ofNullable(restore.snapshot())
                    .flatMap(snapshot -> verifiedBackups()
                            .filter(backup -> backup.sha256().equals(Optional.of(snapshot.sha256())))
                            .flatMap(backup -> backup.clusterId().stream())
                            .findFirst()
                            .map(id -> new EtcdState(id, EtcdState.revisionOf(snapshot))));
        }

        private Stream<BackupRevision> verifiedBackups() {
            return history.backups().stream().filter(BackupRevision::isVerified);
        }

        private static Optional<String> clusterId(EtcdRestoreStatus status) {
            return Optional.ofNullable(status.aftermath()).map(AftermathReport::clusterId);
        }
    }
}
