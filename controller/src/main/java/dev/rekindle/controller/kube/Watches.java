package dev.rekindle.controller.kube;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.schedule.EtcdBackupSchedule;

/** The informer caches of Rekindle's resources. Metrics and Events read them instead of the API server. */
public record Watches(
        Watched<EtcdBackupSchedule> schedules,
        Watched<EtcdBackup> backups,
        Watched<EtcdRestore> restores,
        Watched<EtcdBackupDestination> destinations,
        Watched<EtcdBackupPolicy> policies) {

    /** Creates caches that stay empty until controllers are configured with them. */
    public static Watches create() {
        return new Watches(new Watched<>(), new Watched<>(), new Watched<>(), new Watched<>(), new Watched<>());
    }
}
