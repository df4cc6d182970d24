package dev.rekindle.controller.backup;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.controller.kube.ControlPlaneRestores;
import dev.rekindle.controller.kube.FinalizerPatch;
import dev.rekindle.controller.kube.StatusWriter;
import dev.rekindle.controller.status.Conditions;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Reads EtcdBackups from the API server and updates them with optimistic locking. Thread-safe. */
final class BackupStatuses {

    private static final int MAX_TRIES = 5;
    private static final EtcdBackupStatus EMPTY =
            EtcdBackupStatusBuilder.builder().terminal(false).build();

    private final KubernetesClient client;

    BackupStatuses(KubernetesClient client) {
        this.client = client;
    }

    /** Returns the status, or an empty one if none is written yet. */
    static EtcdBackupStatus of(EtcdBackup backup) {
        return Objects.requireNonNullElse(backup.getStatus(), EMPTY);
    }

    /** Starts the next status from the current one. */
    static EtcdBackupStatusBuilder edit(EtcdBackup backup) {
        return EtcdBackupStatusBuilder.builder(of(backup))
                .observedGeneration(backup.getMetadata().getGeneration())
                .terminal(Boolean.TRUE.equals(of(backup).terminal()));
    }

    static Conditions conditions(EtcdBackup backup, Instant now) {
        return new Conditions(of(backup).conditions(), backup.getMetadata().getGeneration(), now);
    }

    /** Returns a copy of the backup with this status. */
    static EtcdBackup with(EtcdBackup backup, EtcdBackupStatusBuilder status) {
        var copy = new EtcdBackup();
        copy.setMetadata(backup.getMetadata());
        copy.setSpec(backup.getSpec());
        copy.setStatus(status.build());
        return copy;
    }

    /** Reads the backup; empty if it was deleted or replaced by another with its name. */
    Optional<EtcdBackup> live(BackupId id) {
        return Optional.ofNullable(resource(id).get())
                .filter(found -> id.uid().equals(found.getMetadata().getUid()));
    }

    /**
     * Updates the status.
     *
     * @param change applied to the live object, and again after a conflict; an unchanged status is not written
     * @return the updated object; empty if it was deleted
     */
    Optional<EtcdBackup> write(BackupId id, UnaryOperator<EtcdBackup> change) {
        return StatusWriter.retrying(client, () -> live(id), change);
    }

    /**
     * Claims work by a status update. The resourceVersion ensures that only one controller succeeds.
     *
     * @param free tests whether the live object can still be claimed
     * @return the updated object; empty if it was deleted or another controller was faster
     */
    Optional<EtcdBackup> claim(BackupId id, Predicate<EtcdBackup> free, UnaryOperator<EtcdBackup> claimed) {
        var ours = new AtomicBoolean();
        return write(id, now -> {
                    ours.set(free.test(now));
                    return ours.get() ? claimed.apply(now) : now;
                })
                .filter(_ -> ours.get());
    }

    /** Adds or removes the finalizer, if necessary, and changes nothing else. */
    void setFinalizer(EtcdBackup read, boolean present) {
        BackupId id = BackupId.of(read);
        Optional<EtcdBackup> live = Optional.of(read);
        for (int i = 1; live.isPresent() && live.get().hasFinalizer(MetadataKeys.BACKUP_FINALIZER) != present; i++) {
            try {
                FinalizerPatch.apply(client, live.get(), MetadataKeys.BACKUP_FINALIZER, present);
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                    return;
                }
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || i == MAX_TRIES) {
                    throw e;
                }
                live = live(id);
            }
        }
    }

    /** Returns whether a restore of the control plane has brought the backup back while it ran or was being deleted. */
    boolean isRevived(EtcdBackup live) {
        boolean isUnfinished = live.isMarkedForDeletion()
                ? live.hasFinalizer(MetadataKeys.BACKUP_FINALIZER)
                : !Boolean.TRUE.equals(of(live).terminal()) && !DiscoveryLabels.awaitsStatus(live);
        return isUnfinished && ControlPlaneRestores.predates(client, live);
    }

    private Resource<EtcdBackup> resource(BackupId id) {
        return client.resources(EtcdBackup.class).inNamespace(id.namespace()).withName(id.name());
    }

    /** Identifies one EtcdBackup. The UID distinguishes it from others with the same name. */
    record BackupId(String namespace, String name, String uid) {

        static BackupId of(EtcdBackup backup) {
            return new BackupId(
                    backup.getMetadata().getNamespace(),
                    backup.getMetadata().getName(),
                    backup.getMetadata().getUid());
        }

        ResourceID resource() {
            return new ResourceID(name, namespace);
        }

        @Override
        public String toString() {
            return namespace + "/" + name;
        }
    }
}
