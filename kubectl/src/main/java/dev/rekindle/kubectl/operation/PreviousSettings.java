package dev.rekindle.kubectl.operation;

import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.api.schedule.BackupTemplate;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.kubectl.cluster.EtcdRef;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** How an etcd is already backed up, so that users name their Secrets and their destination only once. */
public record PreviousSettings(ResourceRef origin, BackupSource source, String destination) {
    /** Returns the settings of the etcd's schedule or of its newest completed backup. A schedule wins if it works. */
    public static Optional<PreviousSettings> find(NamespaceClient namespace, EtcdRef etcd) {
        return find(namespace, source -> EtcdAccess.etcdOf(source).equals(Optional.of(etcd)));
    }

    /** Prefers the Secrets of the backup that is restored, because its login is the one in the snapshot. */
    public static Optional<PreviousSettings> forRestore(NamespaceClient namespace, RestoreSource source, EtcdRef etcd) {
        return Optional.ofNullable(source.backup())
                .flatMap(named -> namespace.visible(EtcdBackup.class).stream()
                        .filter(backup -> backup.getMetadata().getName().equals(named.name()))
                        .findFirst())
                .map(PreviousSettings::of)
                .filter(found -> found.source.auth() != null
                        && EtcdAccess.etcdOf(found.source).equals(Optional.of(etcd)))
                .or(() -> find(namespace, etcd));
    }

    /** Does the same for any source, such as one that lists URLs. */
    public static Optional<PreviousSettings> find(NamespaceClient namespace, Predicate<BackupSource> etcd) {
        List<EtcdBackupSchedule> schedules = namespace.visible(EtcdBackupSchedule.class).stream()
                .filter(schedule -> etcd.test(schedule.getSpec().template().source()))
                .toList();
        return schedules.stream()
                .filter(PreviousSettings::works)
                .findFirst()
                .map(PreviousSettings::of)
                .or(() -> ofNewestBackup(namespace, etcd))
                .or(() -> schedules.stream().findFirst().map(PreviousSettings::of));
    }

    public static PreviousSettings of(EtcdBackupSchedule schedule) {
        BackupTemplate template = schedule.getSpec().template();
        return new PreviousSettings(
                ResourceRef.of(schedule),
                template.source(),
                template.destination().name());
    }

    private static boolean works(EtcdBackupSchedule schedule) {
        return !schedule.getSpec().suspend()
                && OperationState.of(schedule).ready()
                && schedule.getStatus().lastSuccess() != null;
    }

    private static Optional<PreviousSettings> ofNewestBackup(NamespaceClient namespace, Predicate<BackupSource> etcd) {
        return namespace.visible(EtcdBackup.class).stream()
                .filter(backup -> etcd.test(backup.getSpec().source()))
                // Discovery knows no Secrets, and may read a store that belongs to another cluster.
                .filter(backup ->
                        OperationState.of(backup).ready() && backup.getStatus().discovered() == null)
                .max(Comparator.comparing(backup -> backup.getMetadata().getCreationTimestamp()))
                .map(PreviousSettings::of);
    }

    private static PreviousSettings of(EtcdBackup backup) {
        return new PreviousSettings(
                ResourceRef.of(backup),
                backup.getSpec().source(),
                backup.getSpec().destination().name());
    }
}
