package dev.rekindle.controller.backup;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.etcd.EtcdSources;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.lineage.KnownRestores;
import dev.rekindle.controller.status.Problems.ApiRejection;
import dev.rekindle.repository.history.HistoryRecord;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What backup and copy attempts depend on.
 *
 * @param workDirectory the directory for temporary keys and certificates
 */
record BackupServices(
        KubernetesClient client,
        BackupStatuses statuses,
        Destinations destinations,
        EtcdSources sources,
        Path workDirectory,
        BackupSettings settings,
        InstantSource clock) {
    private static final Logger LOG = LoggerFactory.getLogger(BackupServices.class);

    static BackupServices of(
            KubernetesClient client,
            Destinations destinations,
            Install install,
            BackupSettings settings,
            InstantSource clock) {
        var sources = new EtcdSources(client, install.denied());
        Path workDirectory = install.directories().work();
        return new BackupServices(
                client, new BackupStatuses(client), destinations, sources, workDirectory, settings, clock);
    }

    /** Returns the records to publish beside a backup. One before a restore is alone in its directory, and gets none. */
    List<HistoryRecord> history(EtcdBackup backup) {
        String namespace = backup.getMetadata().getNamespace();
        String etcd = EtcdSources.name(backup.getSpec().source());
        try {
            return BeforeRestoreLabel.isOn(backup) ? List.of() : KnownRestores.toPublish(client, namespace, etcd);
        } catch (KubernetesClientException e) {
            LOG.warn("the history of {}/{} is left to its next backup: {}", namespace, etcd, ApiRejection.message(e));
            return List.of();
        }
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
