package dev.rekindle.controller.backup;

import dev.rekindle.api.backup.BackupTimings;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.NodeReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.controller.kube.StatusWriter;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.manifest.ControlPlane;
import dev.rekindle.repository.manifest.Manifest;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the status of a control plane's EtcdBackups in the form that all others have. A write fails if the backup has changed since it was read. */
public final class NodeBackupStatuses {
    private final KubernetesClient client;
    private final String node;
    private final Instant now;

    public NodeBackupStatuses(KubernetesClient client, String node, Instant now) {
        this.client = client;
        this.node = node;
        this.now = now;
    }

    /** Returns the status, or an empty one if none is written yet. */
    public static EtcdBackupStatus of(EtcdBackup backup) {
        return BackupStatuses.of(backup);
    }

    /** Describes a complete backup in a destination. */
    public static StoredObjectReport stored(String destination, CatalogueEntry entry) {
        return VerifiedBackup.of(destination, entry).orElseThrow().stored();
    }

    /** Claims a request for this node. */
    public void claim(EtcdBackup backup) {
        writeOnNode(backup, new BackupStatusTransitions(backup, now).started());
    }

    /** Reports a failure on this node. */
    public void failHere(EtcdBackup backup, ProblemException problem, Instant time) {
        writeOnNode(backup, failed(backup, problem, time));
    }

    /** Ends a request of any node, or of none. */
    public void fail(EtcdBackup backup, ProblemException problem) {
        StatusWriter.once(client, backup, failed(backup, problem, now).getStatus());
    }

    private static EtcdBackup failed(EtcdBackup backup, ProblemException problem, Instant time) {
        return new BackupStatusTransitions(backup, time).failedWith(problem, problem.reason(), problem.userMessage());
    }

    private void writeOnNode(EtcdBackup backup, EtcdBackup changed) {
        StatusWriter.once(
                client,
                backup,
                BackupStatuses.edit(changed)
                        .node(new NodeReport(node, null, null, null, List.of()))
                        .build());
    }

    /** Reports a backup on this node's disk, with the times of its manifest. */
    public void complete(EtcdBackup backup, CatalogueEntry entry, List<CopyReport> copies) {
        VerifiedBackup verified =
                VerifiedBackup.of(ControlPlaneNames.DESTINATION, entry).orElseThrow();
        Manifest.Times times = verified.manifest().time();
        EtcdBackup started = of(backup).attempts().isEmpty()
                ? new BackupStatusTransitions(backup, times.started()).started()
                : backup;
        EtcdBackup completed = new BackupStatusTransitions(started, times.finished())
                .completed(verified, new BackupTimings(null, null, null, null, null, times.durationMillis()));
        var conditions = new ArrayList<>(of(completed).conditions());
        CopyStatusTransitions.condition(copies, BackupStatuses.conditions(backup, now))
                .ifPresent(conditions::add);
        var status = BackupStatuses.edit(completed)
                .node(report(entry, verified.manifest()))
                .copies(copies)
                .conditions(conditions);
        if (entry.rewritten()) {
            status.verification(List.of())
                    .message(
                            "the snapshot was written after its manifest; check it on the node with rekindle verify --deep");
        }
        StatusWriter.once(client, backup, status.build());
    }

    private NodeReport report(CatalogueEntry entry, Manifest manifest) {
        Optional<ControlPlane> plane = manifest.controlPlane();
        return new NodeReport(
                node,
                plane.map(ControlPlane::distribution).orElse(null),
                plane.flatMap(ControlPlane::kubernetesVersion).orElse(null),
                plane.flatMap(ControlPlane::certificatesExpire).orElse(null),
                Stream.of(entry.object(), entry.files().filter(_ -> entry.hasFiles()))
                        .flatMap(Optional::stream)
                        .map(file ->
                                new NodeReport.NodeFile(ControlPlaneNames.DIRECTORY + "/" + file.key(), file.size()))
                        .toList());
    }

    /** Adds or removes the finalizer, if necessary. */
    public void setFinalizer(EtcdBackup backup, boolean present) {
        new BackupStatuses(client).setFinalizer(backup, present);
    }
}
