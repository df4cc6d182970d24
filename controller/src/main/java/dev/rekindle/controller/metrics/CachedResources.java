package dev.rekindle.controller.metrics;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.policy.EtcdBackupPolicy;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.kube.InformerCaches;
import java.util.List;

/** The cached resources at the time of a scrape. */
record CachedResources(
        List<EtcdBackupSchedule> schedules,
        List<EtcdBackup> backups,
        List<EtcdRestore> restores,
        List<EtcdBackupDestination> destinations,
        List<EtcdBackupPolicy> policies) {

    static CachedResources of(InformerCaches watches) {
        return new CachedResources(
                watches.schedules().all(),
                watches.backups().all(),
                watches.restores().all(),
                watches.destinations().all(),
                watches.policies().all());
    }
}
