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
 * @param work the directory for temporary keys and certificates
 */
record BackupTools(
        BackupStatuses statuses,
        Destinations destinations,
        EtcdSources sources,
        Path work,
        BackupSettings settings,
        InstantSource clock) {
    static BackupTools of(
            KubernetesClient client,
            Destinations destinations,
            Install install,
            BackupSettings settings,
            InstantSource clock) {
        var sources = new EtcdSources(client, install.denied());
        Path work = install.directories().work();
        return new BackupTools(new BackupStatuses(client), destinations, sources, work, settings, clock);
    }

    Instant now() {
        return clock.instant();
    }

    BackupSettings.Pace pace() {
        return settings.pace();
    }

    NextStep nextStep(EtcdBackup live) {
        return NextStep.of(live.getSpec(), BackupStatuses.of(live), pace(), now());
    }

    Story transitions(EtcdBackup live) {
        return new Story(live, now());
    }
}
