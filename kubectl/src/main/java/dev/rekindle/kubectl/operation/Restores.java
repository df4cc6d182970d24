package dev.rekindle.kubectl.operation;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestoreSource;
import java.util.Map;
import java.util.Optional;

/** Finds and cancels unfinished restores. */
public final class Restores {
    private Restores() {}

    /** Asks the controller to stop a restore as soon as that is safe. It does not roll back. */
    public static EtcdRestore cancel(NamespaceClient namespace, EtcdRestore restore) {
        return namespace.patch(
                restore,
                Map.of("metadata", Map.of("uid", restore.getMetadata().getUid()), "spec", Map.of("cancel", true)));
    }

    /** Returns whether a restore changes its etcd now, or may do so later. */
    public static boolean isActive(EtcdRestore restore) {
        return !restore.getSpec().dryRun() && !OperationState.of(restore).finished();
    }

    /** Returns an active restore of this backup, if the user can see one. */
    static Optional<EtcdRestore> reading(NamespaceClient namespace, EtcdBackup backup) {
        return namespace.visible(EtcdRestore.class).stream()
                .filter(restore -> isActive(restore) && reads(restore, backup))
                .findFirst();
    }

    private static boolean reads(EtcdRestore restore, EtcdBackup backup) {
        RestoreSource.BackupReference named = restore.getSpec().source().backup();
        return named != null
                ? named.name().equals(backup.getMetadata().getName())
                : Optional.ofNullable(restore.getStatus())
                        .map(EtcdRestoreStatus::object)
                        .filter(object -> isSameObject(backup, object))
                        .isPresent();
    }

    static boolean isSameObject(EtcdBackup backup, StoredObjectReport object) {
        return Optional.ofNullable(backup.getStatus())
                .map(EtcdBackupStatus::object)
                .filter(own -> own.destination().equals(object.destination())
                        && own.key().equals(object.key())
                        && own.sha256().equals(object.sha256()))
                .isPresent();
    }
}
