package dev.rekindle.controller.finalbackup;

import dev.rekindle.api.DestinationReference;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.backup.BackupSource.EtcdClusterSource;
import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupSpec;
import dev.rekindle.api.backup.Execution;
import dev.rekindle.api.backup.MemberComparison;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The desired final backup of an EtcdCluster that is being deleted. */
record FinalBackup(HasMetadata cluster, String destination) {
    private static final int MAX_NAME_LENGTH = 63;
    private static final int UID_DIGITS = 8;
    private static final int ATTEMPTS = 10;
    private static final String TIMEOUT = "24h";

    /** Tolerated between API servers. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(10);

    enum State {
        IN_PROGRESS,
        COMPLETE,
        FAILED,
        /** The EtcdBackup with this name has another source or predates the deletion. */
        UNRELATED
    }

    /** Derives the name from the cluster's UID, so that a recreated cluster gets its own final backup. */
    String name() {
        String suffix = "-final-" + cluster.getMetadata().getUid().substring(0, UID_DIGITS);
        String name = cluster.getMetadata().getName();
        return name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH - suffix.length()))
                        .replaceAll("[-.]+$", "")
                + suffix;
    }

    /** Builds an ordinary EtcdBackup that outlives the cluster. */
    EtcdBackup resource() {
        var backup = new EtcdBackup();
        backup.setMetadata(new ObjectMetaBuilder()
                .withNamespace(cluster.getMetadata().getNamespace())
                .withName(name())
                .build());
        backup.setSpec(new EtcdBackupSpec(
                source(),
                new DestinationReference(destination),
                List.of(),
                DeletionPolicy.RETAIN,
                MemberComparison.COMPARE,
                Execution.IN_PROCESS,
                ATTEMPTS,
                TIMEOUT));
        return backup;
    }

    State stateOf(EtcdBackup found) {
        Instant deleted =
                Instant.parse(cluster.getMetadata().getDeletionTimestamp()).minus(MAX_CLOCK_SKEW);
        if (!found.getSpec().source().equals(source())
                || Instant.parse(found.getMetadata().getCreationTimestamp()).isBefore(deleted)) {
            return State.UNRELATED;
        }
        if (found.getStatus() == null || !Boolean.TRUE.equals(found.getStatus().terminal())) {
            return State.IN_PROGRESS;
        }
        return found.getStatus().phase() == BackupPhase.COMPLETED ? State.COMPLETE : State.FAILED;
    }

    /** Returns the message of the latest failed attempt, if any. */
    static Optional<String> lastFailure(EtcdBackup found) {
        return Optional.ofNullable(found.getStatus()).stream()
                .flatMap(status -> status.attempts().reversed().stream())
                .flatMap(attempt -> Optional.ofNullable(attempt.message()).stream())
                .findFirst();
    }

    private BackupSource source() {
        return new BackupSource(new EtcdClusterSource(cluster.getMetadata().getName()), null, null, null, null);
    }
}
