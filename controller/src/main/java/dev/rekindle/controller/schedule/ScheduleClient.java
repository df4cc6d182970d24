package dev.rekindle.controller.schedule;

import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupSpec;
import dev.rekindle.api.schedule.BackupTemplate;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.controller.backup.BackupReconciler;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.schedule.ScheduledBackup.ScheduleLabels;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads schedules and their backups from the API server, and writes them with optimistic locking. */
final class ScheduleClient {
    private static final String RETAIN = "Retain";
    private static final String DELETE = "Delete";

    private final KubernetesClient client;

    ScheduleClient(KubernetesClient client) {
        this.client = client;
    }

    /** The result of creating a backup. */
    enum Creation {
        /** It was created. */
        CREATED,
        /** This schedule had already created it. */
        ALREADY_EXISTS,
        /** An unrelated backup has its name. */
        NAME_CONFLICT
    }

    /** Reads a schedule, if it exists. */
    Optional<EtcdBackupSchedule> live(String namespace, String name) {
        return Optional.ofNullable(client.resources(EtcdBackupSchedule.class)
                .inNamespace(namespace)
                .withName(name)
                .get());
    }

    /** Lists the schedule's backups. There may be thousands, so it pages and keeps only summaries. */
    ScheduledBackups backups(ScheduleId schedule) {
        return new ScheduledBackups(PagedList.of(client.resources(EtcdBackup.class)
                        .inNamespace(schedule.namespace())
                        .withLabels(ScheduleLabels.labels(schedule)))
                .map(ScheduledBackup::of)
                .toList());
    }

    /** Reads a backup, if it exists and belongs to the schedule. */
    Optional<EtcdBackup> backup(ScheduleId schedule, String name) {
        return Optional.ofNullable(client.resources(EtcdBackup.class)
                        .inNamespace(schedule.namespace())
                        .withName(name)
                        .get())
                .filter(found -> ScheduleLabels.belongsTo(found, schedule));
    }

    /** Records that a backup with future timestamps was taken before now. */
    void annotateTakenBefore(ScheduleId schedule, ScheduledBackup backup, Instant now) {
        String patch = Serialization.asJson(Map.of(
                "metadata",
                Map.of("uid", backup.uid(), "annotations", Map.of(ScheduleLabels.TAKEN_BEFORE, now.toString()))));
        client.resources(EtcdBackup.class)
                .inNamespace(schedule.namespace())
                .withName(backup.name())
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    /** Creates a backup unless it exists. Throws if the API server rejects it. */
    Creation create(ScheduleId schedule, EtcdBackup backup) {
        try {
            client.resource(backup).create();
            return Creation.CREATED;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
            return backup(schedule, backup.getMetadata().getName()).isPresent()
                    ? Creation.ALREADY_EXISTS
                    : Creation.NAME_CONFLICT;
        }
    }

    /** Deletes a backup at this resource version. Returns false on a conflict. */
    boolean delete(ScheduleId schedule, String name, String version) {
        try {
            client.resources(EtcdBackup.class)
                    .inNamespace(schedule.namespace())
                    .withName(name)
                    .lockResourceVersion(version)
                    .delete();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return true;
            }
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return false;
            }
            throw e;
        }
    }

    /** Writes the status if it has changed, and returns the updated schedule. Throws on a conflict (409). */
    EtcdBackupSchedule writeStatus(EtcdBackupSchedule read, EtcdBackupScheduleStatus status) {
        try {
            return writeStatusOnce(read, status);
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
            // A recording reports so often that a slow retention pass would never get to write.
            EtcdBackupSchedule live = live(
                            read.getMetadata().getNamespace(),
                            read.getMetadata().getName())
                    .filter(found -> differInRecordingOnly(read, found))
                    .orElseThrow(() -> e);
            return writeStatus(live, ScheduleStatusTransitions.withRecordingOf(status, live.getStatus()));
        }
    }

    /** The same, but a recording's report is a conflict too. */
    EtcdBackupSchedule writeStatusOnce(EtcdBackupSchedule read, EtcdBackupScheduleStatus status) {
        if (status.equals(read.getStatus())) {
            return read;
        }
        var next = new EtcdBackupSchedule();
        next.setMetadata(new ObjectMetaBuilder(read.getMetadata()).build());
        next.setSpec(read.getSpec());
        next.setStatus(status);
        return client.resource(next).updateStatus();
    }

    private static boolean differInRecordingOnly(EtcdBackupSchedule read, EtcdBackupSchedule live) {
        return ScheduleId.of(read).equals(ScheduleId.of(live))
                && !PolicyAnnotations.needsReconcile(live, read)
                && read.getStatus() != null
                && live.getStatus() != null
                && !read.getStatus().equals(live.getStatus())
                && ScheduleStatusTransitions.withRecordingOf(read.getStatus(), live.getStatus())
                        .equals(live.getStatus());
    }

    /** Builds the EtcdBackup for a scheduled time from the schedule's template. */
    static EtcdBackup newBackup(EtcdBackupSchedule schedule, ScheduledBackups own, Instant time) {
        ScheduleId id = ScheduleId.of(schedule);
        BackupTemplate template = schedule.getSpec().template();
        var backup = new EtcdBackup();
        backup.setMetadata(new ObjectMetaBuilder()
                .withNamespace(id.namespace())
                .withName(own.name(id, time))
                .withLabels(Optional.ofNullable(template.labels()).orElse(Map.of()))
                .addToLabels(ScheduleLabels.labels(id))
                .withAnnotations(Optional.ofNullable(template.annotations()).orElse(Map.of()))
                .addToAnnotations(ScheduleLabels.TIME, time.toString())
                .build());
        backup.setSpec(new EtcdBackupSpec(
                template.source(),
                template.destination(),
                template.copies(),
                template.deletionPolicy(),
                template.memberComparison(),
                template.execution(),
                template.maxAttempts(),
                template.timeout()));
        return backup;
    }

    /**
     * Deletes an EtcdBackup with its stored object. Returns false on a conflict.
     *
     * <p>It first sets {@code deletionPolicy: Delete} and the finalizer, so that the backup reconciler deletes the
     * exact object version and waits for object locks. An annotation lets the next pass finish or revert a deletion
     * that a crash interrupted between the two writes.
     */
    boolean deleteWithObject(ScheduleId schedule, ScheduledBackup backup) {
        return read(schedule, backup)
                .flatMap(found -> ScheduleLabels.annotation(found, MetadataKeys.REMOVING_ANNOTATION)
                                .isPresent()
                        ? Optional.of(found)
                        : patch(
                                found,
                                found.getSpec().deletionPolicy() == DeletionPolicy.DELETE ? DELETE : RETAIN,
                                DELETE))
                .filter(marked ->
                        delete(schedule, backup.name(), marked.getMetadata().getResourceVersion()))
                .isPresent();
    }

    /** Reverts a deletion that is no longer needed. Returns true if the annotation is gone. */
    boolean revertDeletion(ScheduleId schedule, ScheduledBackup backup) {
        return !backup.metadata().removing()
                || read(schedule, backup)
                        .flatMap(found -> patch(
                                found,
                                null,
                                ScheduleLabels.annotation(found, MetadataKeys.REMOVING_ANNOTATION)
                                        .filter(DELETE::equals)
                                        .orElse(RETAIN)))
                        .isPresent();
    }

    /** Reads the full resource. Returns empty if it has changed since it was listed. */
    private Optional<EtcdBackup> read(ScheduleId schedule, ScheduledBackup backup) {
        return backup(schedule, backup.name())
                .filter(found ->
                        backup.metadata().version().equals(found.getMetadata().getResourceVersion()));
    }

    /** Patches with optimistic locking. Returns empty on a conflict. */
    private Optional<EtcdBackup> patch(EtcdBackup read, @Nullable String previousPolicy, String policy) {
        var finalizers = new LinkedHashSet<>(read.getMetadata().getFinalizers());
        finalizers.add(BackupReconciler.FINALIZER);
        var metadata = new HashMap<String, Object>();
        metadata.put("uid", read.getMetadata().getUid());
        metadata.put("resourceVersion", read.getMetadata().getResourceVersion());
        metadata.put("annotations", Collections.singletonMap(MetadataKeys.REMOVING_ANNOTATION, previousPolicy));
        if (previousPolicy != null) {
            metadata.put("finalizers", finalizers);
        }
        String patch = Serialization.asJson(Map.of("metadata", metadata, "spec", Map.of("deletionPolicy", policy)));
        try {
            return Optional.of(client.resources(EtcdBackup.class)
                    .inNamespace(read.getMetadata().getNamespace())
                    .withName(read.getMetadata().getName())
                    .patch(PatchContext.of(PatchType.JSON_MERGE), patch));
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
