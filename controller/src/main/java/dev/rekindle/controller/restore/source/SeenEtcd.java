package dev.rekindle.controller.restore.source;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.SourceReport;
import dev.rekindle.api.backup.Verification.Layer;
import dev.rekindle.api.backup.Verification.Result;
import java.time.Instant;
import java.util.Optional;

/**
 * The revision data of an EtcdBackup. It is kept instead of the resource, because there may be thousands.
 *
 * @param name of the etcd; empty if not recorded
 * @param revision the highest seen during the backup; 0 for none
 * @param isProved false if the data comes only from a discovered manifest, which anyone with write access can forge
 * @param sha256 of the snapshot; empty if there is none
 */
record SeenEtcd(
        Optional<String> name,
        Optional<String> clusterId,
        long revision,
        boolean isProved,
        Instant time,
        Optional<String> sha256) {

    static Optional<SeenEtcd> of(EtcdBackup backup) {
        return Optional.ofNullable(backup.getStatus()).map(SeenEtcd::of);
    }

    private static SeenEtcd of(EtcdBackupStatus status) {
        boolean isDiscovered = status.discovered() != null;
        Optional<SourceReport> source = Optional.ofNullable(status.source());
        // A discovered backup that failed does not match its manifest.
        Optional<SnapshotReport> snapshot = Optional.ofNullable(status.snapshot())
                .filter(_ -> !isDiscovered || status.phase() == BackupPhase.COMPLETED);
        long agreed = isDiscovered
                ? 0
                : source.map(SourceReport::linearizableRevision).orElse(0L);
        return new SeenEtcd(
                Optional.ofNullable(status.cluster()),
                source.map(SourceReport::clusterId),
                Math.max(agreed, snapshot.map(EtcdState::revisionOf).orElse(0L)),
                !isDiscovered || isRead(status),
                Optional.ofNullable(status.completionTime()).orElse(Instant.EPOCH),
                snapshot.map(SnapshotReport::sha256));
    }

    private static boolean isRead(EtcdBackupStatus status) {
        return status.phase() == BackupPhase.COMPLETED
                && status.verification().stream()
                        .anyMatch(one -> one.layer() == Layer.STRUCTURE && one.result() == Result.PASSED);
    }

    Optional<EtcdState> state() {
        return clusterId.map(id -> new EtcdState(id, revision));
    }
}
