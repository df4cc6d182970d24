package dev.rekindle.controller.node;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.ControlPlaneNodes;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupSpec;
import dev.rekindle.api.backup.NodeReport;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.backup.keep.KeepPlan;
import dev.rekindle.backup.keep.KeepReport;
import dev.rekindle.controller.backup.NodeBackupStatuses;
import dev.rekindle.controller.kube.ControlPlaneRestores;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Claims the EtcdBackups that ask for a backup now, and ends those that get none. */
record BackupRequests(KubernetesClient client, ApiState api, NodeDisk disk, Instant now) {
    /** A node in trouble, or outside the schedule, leaves a request to the others for this long. */
    private static final Duration YIELD_TIMEOUT = Duration.ofSeconds(15);

    /** Returns the open requests of this node. Call it after {@link BackupList#update} has completed those that have a snapshot. */
    List<KeepPlan.Request> claim() {
        var statuses = new NodeBackupStatuses(client, disk.node(), now);
        var own = new ArrayList<KeepPlan.Request>();
        for (EtcdBackup backup :
                api.backups().stream().filter(BackupList::isOpenRequest).toList()) {
            Optional<ProblemException> failure = failure(backup);
            if (failure.isPresent()) {
                statuses.fail(backup, failure.get());
                continue;
            }
            if (claimedBy(backup).isEmpty() && shouldClaim(backup)) {
                statuses.claim(backup);
            }
            if (claimedBy(backup).equals(Optional.of(disk.node()))) {
                EtcdBackupSpec spec = backup.getSpec();
                own.add(new KeepPlan.Request(
                        backup.getMetadata().getName(),
                        backup.getMetadata().getUid(),
                        spec.maxAttempts(),
                        NodePlan.options(spec.memberComparison(), spec.timeout())));
            }
        }
        return own;
    }

    private static Optional<String> claimedBy(EtcdBackup backup) {
        return Optional.ofNullable(NodeBackupStatuses.of(backup).node()).map(NodeReport::name);
    }

    private boolean shouldClaim(EtcdBackup backup) {
        List<String> selected = api.select(backup.getSpec().source());
        boolean isHealthy = api.schedule().map(EtcdBackupSchedule::getStatus).stream()
                .flatMap(status -> status.nodes().stream())
                .anyMatch(node -> node.name().equals(disk.node()) && node.problem() == null);
        return selected.contains(disk.node())
                && (isHealthy || selected.size() == 1 || isOlderThan(backup, YIELD_TIMEOUT));
    }

    private Optional<ProblemException> failure(EtcdBackup backup) {
        Optional<String> node = claimedBy(backup);
        KeepReport.Answer answer =
                disk.report().answers().get(backup.getMetadata().getUid());
        if (answer != null) {
            return answer.failure()
                    .map(NodeDisk::problem)
                    .or(() -> problem(
                            Reason.OBJECT_NOT_FOUND,
                            "the backup was taken, but " + disk.node() + " no longer has it; request another"));
        }
        // Each requested snapshot has its own request in it, unfinished. Its node may still have the files.
        boolean isOfAnotherNode = node.filter(name -> !name.equals(disk.node()) && api.hasNode(name))
                .isPresent();
        if (!isOfAnotherNode && ControlPlaneRestores.predates(client, backup)) {
            return problem(Reason.INTERRUPTED, ControlPlaneRestores.CAUSE + "; request another");
        }
        if (node.isPresent()
                ? !api.hasNode(node.get())
                : api.select(backup.getSpec().source()).isEmpty()) {
            return problem(
                    Reason.BAD_REQUEST,
                    node.map(name -> "node " + name + " was removed").orElse("source.controlPlane selects no node")
                            + "; request a backup from one of "
                            + String.join(
                                    ", ", api.select(ControlPlaneNodes.all().toSource())));
        }
        if (isOlderThan(backup, DurationText.parse(backup.getSpec().timeout()))) {
            return problem(
                    Reason.DEADLINE_EXCEEDED,
                    "no backup was taken within " + backup.getSpec().timeout() + "; " + ScheduleSummary.CHECK_PODS);
        }
        return Optional.empty();
    }

    private boolean isOlderThan(EtcdBackup backup, Duration age) {
        return Instant.parse(backup.getMetadata().getCreationTimestamp())
                .plus(age)
                .isBefore(now);
    }

    private static Optional<ProblemException> problem(Reason reason, String message) {
        return Optional.of(new ProblemException(reason, message));
    }
}
