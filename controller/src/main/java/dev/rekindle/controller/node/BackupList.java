package dev.rekindle.controller.node;

import dev.rekindle.api.DestinationReference;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.ControlPlaneNodes;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupSpec;
import dev.rekindle.api.backup.Execution;
import dev.rekindle.api.backup.MemberComparison;
import dev.rekindle.api.schedule.BackupTemplate;
import dev.rekindle.backup.keep.KeepReport;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.controller.backup.NodeBackupStatuses;
import dev.rekindle.controller.kube.ControlPlaneRestores;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.retention.Prune;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the EtcdBackups of one node match its disk, in one pass. The disk is the truth, so the list repairs itself after
 * a restore. Only the deletion of an EtcdBackup with {@code deletionPolicy: Delete} changes the disk.
 */
final class BackupList {
    /** On an EtcdBackup that an agent created for what had already happened. It is not a request. */
    private static final String MIRRORED_ANNOTATION = "rekindle.dev/mirrored";

    private static final int DEFAULT_FAILED_HISTORY_LIMIT = 3;

    private final KubernetesClient client;
    private final ApiState api;
    private final NodeDisk disk;
    private final ObjectStore store;
    private final List<CopyState> copies;
    private final NodeBackupStatuses statuses;

    /** The name of the EtcdBackup that shows each snapshot. */
    private final Map<ObjectKey, String> names = new HashMap<>();

    BackupList(
            KubernetesClient client,
            ApiState api,
            NodeDisk disk,
            ObjectStore store,
            List<CopyState> copies,
            Instant now) {
        this.client = client;
        this.api = api;
        this.disk = disk;
        this.store = store;
        this.copies = copies;
        this.statuses = new NodeBackupStatuses(client, disk.node(), now);
    }

    /** Returns whether an EtcdBackup still waits for its snapshot. */
    static boolean isOpenRequest(EtcdBackup backup) {
        return !isMirrored(backup) && !ApiState.isTerminal(backup) && !backup.isMarkedForDeletion();
    }

    private static boolean isMirrored(EtcdBackup backup) {
        return backup.getMetadata().getAnnotations().containsKey(MIRRORED_ANNOTATION);
    }

    String nameOf(CatalogueEntry entry) {
        return names.getOrDefault(entry.key(), disk.nameOf(entry));
    }

    /** Updates and deletes the existing EtcdBackups. */
    void update() throws IOException {
        Map<String, CatalogueEntry> byIdentity = new HashMap<>();
        for (CatalogueEntry entry : disk.backups()) {
            byIdentity.put(disk.nameOf(entry), entry);
            NodeDisk.manifest(entry).backup().uid().ifPresent(uid -> byIdentity.put(uid, entry));
        }
        for (EtcdBackup backup : api.backups()) {
            Optional<String> node = ApiState.nodeOf(backup);
            ObjectMeta metadata = backup.getMetadata();
            if (node.equals(Optional.of(disk.node()))) {
                updateOwn(
                        backup,
                        Optional.ofNullable(
                                byIdentity.get(isMirrored(backup) ? metadata.getName() : metadata.getUid())));
            } else if (node.filter(api::hasNode).isEmpty() && (backup.isMarkedForDeletion() || showsDisk(backup))) {
                delete(backup);
            }
        }
    }

    private static boolean showsDisk(EtcdBackup backup) {
        return isMirrored(backup) || NodeBackupStatuses.of(backup).object() != null;
    }

    private void updateOwn(EtcdBackup backup, Optional<CatalogueEntry> entry) throws IOException {
        String name = backup.getMetadata().getName();
        boolean deletesFiles = backup.getSpec().deletionPolicy() == DeletionPolicy.DELETE;
        Optional<KeepReport.FailedRun> failure = failedRuns()
                .filter(run -> isMirrored(backup) && disk.nameOf(run).equals(name))
                .findFirst();
        if (backup.isMarkedForDeletion()) {
            entry.ifPresent(found -> names.put(found.key(), name));
            if (deletesFiles && entry.isPresent() && !ControlPlaneRestores.predates(client, backup)) {
                new Prune(store, _ -> {}).delete(entry.get());
            }
            statuses.setFinalizer(backup, false);
        } else if (entry.isPresent() && NodeBackupStatuses.of(backup).phase() != BackupPhase.FAILED) {
            complete(backup, entry.get());
            // Only then, so that an uninstall or a dead node holds up no other deletion.
            statuses.setFinalizer(backup, deletesFiles);
        } else if (failure.isPresent()) {
            statuses.failHere(
                    backup, NodeDisk.problem(failure.get()), failure.get().time());
        } else if (showsDisk(backup)) {
            delete(backup);
        }
    }

    /** Creates the EtcdBackups that {@link #update} has not found. */
    void addMissing() {
        Set<String> existing = api.backups().stream()
                .map(backup -> backup.getMetadata().getName())
                .collect(Collectors.toSet());
        for (CatalogueEntry entry : disk.backups()) {
            if (!existing.contains(nameOf(entry))) {
                complete(create(nameOf(entry)), entry);
            }
        }
        failedRuns()
                .filter(run -> !existing.contains(disk.nameOf(run)))
                .forEach(run -> statuses.failHere(create(disk.nameOf(run)), NodeDisk.problem(run), run.time()));
    }

    private Stream<KeepReport.FailedRun> failedRuns() {
        return disk.report().failedRuns().stream()
                .limit(api.schedule()
                        .map(schedule -> schedule.getSpec().failedHistoryLimit())
                        .orElse(DEFAULT_FAILED_HISTORY_LIMIT));
    }

    private void complete(EtcdBackup backup, CatalogueEntry entry) {
        names.put(entry.key(), backup.getMetadata().getName());
        List<CopyReport> before = NodeBackupStatuses.of(backup).copies();
        statuses.complete(
                backup,
                entry,
                copies.stream()
                        .flatMap(state -> state.report(entry, before).stream())
                        .toList());
        // The schedule can be newer than the backup, and its metrics count by these labels.
        if (isMirrored(backup)
                && !backup.getMetadata()
                        .getLabels()
                        .entrySet()
                        .containsAll(scheduleLabels().entrySet())) {
            client.resource(backup)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            Serialization.asJson(Map.of("metadata", Map.of("labels", scheduleLabels()))));
        }
    }

    private Map<String, String> scheduleLabels() {
        return api.schedule()
                .map(schedule -> Map.of(
                        MetadataKeys.SCHEDULE_LABEL,
                        ControlPlaneNames.ETCD,
                        MetadataKeys.SCHEDULE_UID_LABEL,
                        schedule.getMetadata().getUid()))
                .orElse(Map.of());
    }

    private EtcdBackup create(String name) {
        Optional<BackupTemplate> template =
                api.schedule().map(schedule -> schedule.getSpec().template());
        var backup = new EtcdBackup();
        backup.setMetadata(new ObjectMetaBuilder()
                .withName(name)
                .withNamespace(ControlPlaneNames.NAMESPACE)
                .addToLabels(template.map(BackupTemplate::labels).orElse(Map.of()))
                .addToLabels(scheduleLabels())
                .addToAnnotations(template.map(BackupTemplate::annotations).orElse(Map.of()))
                .addToAnnotations(MIRRORED_ANNOTATION, "true")
                .build());
        backup.setSpec(new EtcdBackupSpec(
                new ControlPlaneNodes(disk.node(), null, null).toSource(),
                new DestinationReference(ControlPlaneNames.DESTINATION),
                List.of(),
                template.map(BackupTemplate::deletionPolicy).orElse(DeletionPolicy.RETAIN),
                template.map(BackupTemplate::memberComparison).orElse(MemberComparison.COMPARE),
                Execution.IN_PROCESS,
                1,
                template.map(BackupTemplate::timeout).orElse("1h")));
        return client.resource(backup).create();
    }

    /** Removes the finalizer first, so that a node that comes back does not take this for a request to delete its files. */
    private void delete(EtcdBackup backup) {
        statuses.setFinalizer(backup, false);
        client.resource(backup).delete();
    }
}
