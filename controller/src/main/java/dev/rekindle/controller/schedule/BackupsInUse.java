package dev.rekindle.controller.schedule;

import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.controller.kube.Pages;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The backups of a namespace that restores may still read, including clones into other namespaces.
 *
 * @param open the unfinished restores
 */
record BackupsInUse(List<EtcdRestore> open) {

    BackupsInUse {
        open = open.stream().filter(restore -> !isOver(restore)).toList();
    }

    static BackupsInUse of(KubernetesClient client, String namespace) {
        return new BackupsInUse(Pages.of(client.resources(EtcdRestore.class).inAnyNamespace())
                .filter(restore -> !isOver(restore) && readsFrom(restore, namespace))
                .toList());
    }

    private static boolean readsFrom(EtcdRestore restore, String namespace) {
        RestoreSource source = restore.getSpec().source();
        return namespace.equals(restore.getMetadata().getNamespace())
                || (source.latest() != null && namespace.equals(source.latest().namespace()))
                || (source.object() != null && source.object().key().startsWith(namespace + "/"));
    }

    /** Returns why the backup must be kept, or empty if no restore may need it. */
    Optional<String> by(OwnBackup backup) {
        return open.stream()
                .filter(restore -> mayNeed(restore, backup))
                .map(restore -> "EtcdRestore/" + restore.getMetadata().getName() + " may still read it")
                .findFirst();
    }

    private static boolean mayNeed(EtcdRestore restore, OwnBackup backup) {
        StoredObjectReport settled =
                restore.getStatus() == null ? null : restore.getStatus().object();
        if (settled != null) {
            return backup.places().contains(OwnBackup.Place.of(settled));
        }
        // Other sources are not resolved yet, and latest.before may select any backup.
        RestoreSource.BackupReference named = restore.getSpec().source().backup();
        return named == null || Objects.equals(named.name(), backup.name());
    }

    private static boolean isOver(EtcdRestore restore) {
        return restore.getStatus() != null
                && Boolean.TRUE.equals(restore.getStatus().terminal());
    }
}
