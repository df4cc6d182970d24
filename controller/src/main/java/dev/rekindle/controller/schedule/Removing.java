package dev.rekindle.controller.schedule;

import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.controller.backup.BackupReconciler;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Deletes an EtcdBackup with its stored object. It first sets {@code deletionPolicy: Delete} and the finalizer, so that
 * the backup reconciler deletes the exact object version and waits for object locks. An annotation lets the next pass
 * finish or revert a deletion that a crash interrupted between the two writes.
 */
final class Removing {
    private static final String RETAIN = "Retain";
    private static final String DELETE = "Delete";

    private final KubernetesClient client;
    private final ScheduleResources resources;

    Removing(KubernetesClient client, ScheduleResources resources) {
        this.client = client;
        this.resources = resources;
    }

    /** Starts the deletion. Returns false on a conflict. */
    boolean remove(ScheduleId schedule, OwnBackup backup) {
        return read(schedule, backup)
                .flatMap(found -> Marks.annotation(found, Marks.REMOVING).isPresent()
                        ? Optional.of(found)
                        : patch(
                                found,
                                found.getSpec().deletionPolicy() == DeletionPolicy.DELETE ? DELETE : RETAIN,
                                DELETE))
                .filter(marked -> resources.delete(
                        schedule, backup.name(), marked.getMetadata().getResourceVersion()))
                .isPresent();
    }

    /** Reverts a deletion that is no longer needed. Returns true if the annotation is gone. */
    boolean putBack(ScheduleId schedule, OwnBackup backup) {
        return !backup.read().removing()
                || read(schedule, backup)
                        .flatMap(found -> patch(
                                found,
                                null,
                                Marks.annotation(found, Marks.REMOVING)
                                        .filter(DELETE::equals)
                                        .orElse(RETAIN)))
                        .isPresent();
    }

    /** Reads the full resource. Returns empty if it has changed since it was listed. */
    private Optional<EtcdBackup> read(ScheduleId schedule, OwnBackup backup) {
        return resources
                .backup(schedule, backup.name())
                .filter(found ->
                        backup.read().version().equals(found.getMetadata().getResourceVersion()));
    }

    /** Patches with optimistic locking. Returns empty on a conflict. */
    private Optional<EtcdBackup> patch(EtcdBackup read, @Nullable String mark, String policy) {
        var finalizers = new LinkedHashSet<>(read.getMetadata().getFinalizers());
        finalizers.add(BackupReconciler.FINALIZER);
        var metadata = new HashMap<String, Object>();
        metadata.put("uid", read.getMetadata().getUid());
        metadata.put("resourceVersion", read.getMetadata().getResourceVersion());
        metadata.put("annotations", Collections.singletonMap(Marks.REMOVING, mark));
        if (mark != null) {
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
