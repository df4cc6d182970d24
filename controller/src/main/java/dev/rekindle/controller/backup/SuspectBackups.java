package dev.rekindle.controller.backup;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.Verification;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.repository.catalogue.SuspectMark;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Optional;

/** Shows a {@link SuspectMark} on an EtcdBackup. The backup stays Ready, so that it and its copies can be restored by name. */
public final class SuspectBackups {
    private static final String PREFIX = "suspect: ";

    private SuspectBackups() {}

    /** Returns whether a backup must not be chosen automatically. */
    public static boolean isSuspect(EtcdBackup backup) {
        return BackupStatuses.of(backup).verification().stream()
                .anyMatch(layer -> layer.result() == Verification.Result.FAILED
                        && String.valueOf(layer.detail()).startsWith(PREFIX));
    }

    /** Marks the EtcdBackups whose original is this object. */
    public static void mark(KubernetesClient client, String destination, SuspectMark mark) {
        String key = mark.object().value();
        PagedList.of(client.resources(EtcdBackup.class).inNamespace(key.split("/", 2)[0]))
                .filter(backup -> Optional.ofNullable(BackupStatuses.of(backup).object())
                        .filter(object -> object.destination().equals(destination)
                                && object.key().equals(key)
                                && object.sha256().equals(mark.expectedSha256()))
                        .isPresent())
                .forEach(backup ->
                        new BackupStatuses(client).write(BackupStatuses.BackupId.of(backup), SuspectBackups::marked));
    }

    static EtcdBackup marked(EtcdBackup backup) {
        var layers = new ArrayList<>(backup.getStatus().verification());
        layers.removeIf(layer -> layer.layer() == Verification.Layer.STORE);
        layers.add(new Verification(Verification.Layer.STORE, Verification.Result.FAILED, PREFIX + SuspectMark.REASON));
        return BackupStatuses.with(
                backup,
                BackupStatuses.edit(backup)
                        .verification(layers)
                        .message(PREFIX + SuspectMark.REASON + "; restore another backup or a copy"));
    }
}
