package dev.rekindle.controller.lineage;

import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.history.Observation;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Derives history records from EtcdRestores and accepted EtcdBackups. A record has only values that no longer change, because
 * every later backup publishes it again, and other bytes would be another object.
 */
public final class KnownRestores {
    private KnownRestores() {}

    /** Reads all that may concern an etcd. A backup by URLs can give a restored etcd another name. */
    public static List<HistoryRecord> in(KubernetesClient client, String namespace, String etcd) {
        return read(client, namespace, etcd, _ -> true);
    }

    /** Reads the records that belong beside the backups of an etcd. */
    public static List<HistoryRecord> toPublish(KubernetesClient client, String namespace, String etcd) {
        return read(
                client,
                namespace,
                etcd,
                target -> (target.etcdCluster() != null
                                && etcd.equals(target.etcdCluster().name()))
                        || (target.statefulSet() != null
                                && etcd.equals(target.statefulSet().name()))
                        || (target.owner() != null && etcd.equals(target.owner().name())));
    }

    private static List<HistoryRecord> read(
            KubernetesClient client, String namespace, String etcd, Predicate<RestoreTarget> wanted) {
        return Stream.concat(
                        PagedList.of(client.resources(EtcdRestore.class).inNamespace(namespace))
                                .filter(restore -> wanted.test(restore.getSpec().target()))
                                .map(KnownRestores::of),
                        PagedList.of(client.resources(EtcdBackup.class)
                                        .inNamespace(namespace)
                                        .withLabel(MetadataKeys.ACCEPT_LABEL, "true"))
                                .filter(backup -> backup.getStatus() != null
                                        && etcd.equals(backup.getStatus().cluster()))
                                .map(KnownRestores::accepted))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Counts only completed and rolled-back restores. After any other outcome, the serving cluster is unknown. */
    static Optional<HistoryRecord> of(EtcdRestore restore) {
        EtcdRestoreStatus status = restore.getStatus();
        if (status == null || status.aftermath() == null) {
            return Optional.empty();
        }
        AftermathReport aftermath = status.aftermath();
        Optional<String> clusterId = Optional.ofNullable(aftermath.clusterId()).filter(KnownRestores::isClusterId);
        Instant start = requireNonNullElse(
                status.startTime(), Instant.parse(restore.getMetadata().getCreationTimestamp()));
        if (status.phase() == RestorePhase.ROLLED_BACK
                || (status.phase() == RestorePhase.CANCELLED && aftermath.rolledBackRevision() != null)) {
            return clusterId.map(id -> HistoryRecord.undone(requireNonNullElse(status.completionTime(), start), id));
        }
        // aftermath.revision is no lower bound: a recorder may have seen etcd before it was verified.
        long revision = status.snapshot() == null
                ? 0
                : status.snapshot().revision() + requireNonNullElse(aftermath.revisionBump(), 0L);
        Optional<String> source = Optional.ofNullable(status.replay())
                .map(replay -> replay.base() + " and its changes up to revision " + replay.revision())
                .or(() -> Optional.ofNullable(status.object()).map(StoredObjectReport::key));
        return clusterId
                .filter(_ -> status.phase() == RestorePhase.COMPLETED)
                .map(id -> new HistoryRecord(HistoryRecord.Kind.RESTORED, start, id, revision, true, source));
    }

    /** Returns the record of a completed backup that a user has accepted. */
    public static Optional<HistoryRecord> accepted(EtcdBackup backup) {
        return Optional.ofNullable(backup.getMetadata().getLabels())
                .filter(labels -> "true".equals(labels.get(MetadataKeys.ACCEPT_LABEL)))
                .filter(_ -> backup.getStatus().phase() == BackupPhase.COMPLETED)
                .map(_ -> observe(backup))
                .filter(seen -> isClusterId(seen.clusterId()))
                .map(HistoryRecord::accepted);
    }

    /** Returns what the status of a completed backup shows of its etcd. */
    public static Observation observe(EtcdBackup backup) {
        EtcdBackupStatus status = backup.getStatus();
        Instant completed = requireNonNullElse(status.completionTime(), Instant.EPOCH);
        SnapshotReport snapshot = status.snapshot();
        long revision = snapshot == null
                ? 0
                : Math.max(snapshot.revision(), requireNonNullElse(snapshot.compactRevision(), 0L));
        return new Observation(
                "EtcdBackup/" + backup.getMetadata().getName(),
                "",
                "controller",
                status.source() == null ? "" : status.source().clusterId(),
                requireNonNullElse(status.startTime(), completed),
                // A status rounds down to seconds, and a change log does not.
                completed.equals(completed.truncatedTo(ChronoUnit.SECONDS)) ? completed.plusMillis(999) : completed,
                revision,
                revision);
    }

    /** Pods and discovered manifests can report anything. */
    private static boolean isClusterId(String text) {
        return text.matches("[0-9a-f]{1,16}");
    }
}
