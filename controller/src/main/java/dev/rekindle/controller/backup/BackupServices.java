package dev.rekindle.controller.backup;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.etcd.EtcdSources;
import dev.rekindle.controller.kube.Install;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;

/**
 * What backup and copy attempts depend on.
 *
 * @param workDirectory the directory for temporary keys and certificates
 */
record BackupServices(
        BackupStatuses statuses,
        Destinations destinations,
        EtcdSources sources,
        Path workDirectory,
        BackupSettings settings,
        InstantSource clock) {
    static BackupServices of(
            KubernetesClient client,
            Destinations destinations,
            Install install,
            BackupSettings settings,
            InstantSource clock) {
        var sources = new EtcdSources(client, install.denied());
        Path workDirectory = install.directories().work();
        return new BackupServices(new BackupStatuses(client), destinations, sources, workDirectory, settings, clock);
    }

    Instant now() {
        return clock.instant();
    }

    BackupSettings.Intervals intervals() {
        return settings.intervals();
    }

    BackupDecision decide(EtcdBackup live) {
        return BackupDecision.of(live.getSpec(), BackupStatuses.of(live), intervals(), now());
    }

    BackupStatusTransitions transitions(EtcdBackup live) {
        return new BackupStatusTransitions(live, now());
    }
}
