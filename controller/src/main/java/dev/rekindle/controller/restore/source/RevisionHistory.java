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
import dev.rekindle.api.restore.RevisionBump;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.source.ChosenSnapshot.SnapshotOrigin;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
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
}
