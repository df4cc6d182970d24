package dev.rekindle.controller.schedule;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.controller.kube.Pages;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Reads schedules and their backups from the API server, and writes them with optimistic locking. */
final class ScheduleResources {
    private final KubernetesClient client;

    ScheduleResources(KubernetesClient client) {
        this.client = client;
    }

    /** The result of creating a backup. */
    enum Creation {
        /** It was created. */
        DONE,
        /** This schedule had already created it. */
        THERE,
        /** An unrelated backup has its name. */
        TAKEN
    }

    /** Reads a schedule, if it exists. */
    Optional<EtcdBackupSchedule> live(String namespace, String name) {
        return Optional.ofNullable(client.resources(EtcdBackupSchedule.class)
                .inNamespace(namespace)
                .withName(name)
                .get());
    }

    /** Lists the schedule's backups. There may be thousands, so it pages and keeps only summaries. */
    OwnBackups backups(ScheduleId schedule) {
        return new OwnBackups(Pages.of(client.resources(EtcdBackup.class)
                        .inNamespace(schedule.namespace())
                        .withLabels(Marks.labels(schedule)))
                .map(OwnBackup::of)
                .toList());
    }

    /** Reads a backup, if it exists and belongs to the schedule. */
    Optional<EtcdBackup> backup(ScheduleId schedule, String name) {
        return Optional.ofNullable(client.resources(EtcdBackup.class)
                        .inNamespace(schedule.namespace())
                        .withName(name)
                        .get())
                .filter(found -> Marks.isOf(found, schedule));
    }

    /** Records that a backup with future timestamps was taken before now. */
    void doubt(ScheduleId schedule, OwnBackup backup, Instant now) {
        String patch = Serialization.asJson(Map.of(
                "metadata", Map.of("uid", backup.uid(), "annotations", Map.of(Marks.TAKEN_BEFORE, now.toString()))));
        client.resources(EtcdBackup.class)
                .inNamespace(schedule.namespace())
                .withName(backup.name())
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    /** Creates a backup unless it exists. Throws if the API server rejects it. */
    Creation create(ScheduleId schedule, EtcdBackup backup) {
        try {
            client.resource(backup).create();
            return Creation.DONE;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
            return backup(schedule, backup.getMetadata().getName()).isPresent() ? Creation.THERE : Creation.TAKEN;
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
    EtcdBackupSchedule write(EtcdBackupSchedule read, EtcdBackupScheduleStatus status) {
        if (status.equals(read.getStatus())) {
            return read;
        }
        var next = new EtcdBackupSchedule();
        next.setMetadata(new ObjectMetaBuilder(read.getMetadata()).build());
        next.setSpec(read.getSpec());
        next.setStatus(status);
        return client.resource(next).updateStatus();
    }
}
