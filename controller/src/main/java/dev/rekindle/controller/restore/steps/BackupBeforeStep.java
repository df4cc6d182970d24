package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupSpec;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.MemberComparison;
import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.api.restore.BackupBefore;
import dev.rekindle.api.restore.BackupBeforeReport;
import dev.rekindle.api.restore.RestoreTarget;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.controller.backup.BackupReconciler;
import dev.rekindle.controller.backup.BeforeRestoreLabel;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.restore.injection.RestoreInjections;
import dev.rekindle.controller.restore.state.ArchiveReports;
import dev.rekindle.controller.restore.state.MemberConnector;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStep;
import dev.rekindle.controller.restore.state.RestoreStep.StepResult;
import dev.rekindle.controller.restore.state.RunningMembers;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems.ApiRejection;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.etcd.EtcdException;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Backs up the etcd whose data the restore will replace. An archive shares the fate of its volume, and an entrypoint may delete it. The
 * backup is an EtcdBackup with the settings of the etcd's last one.
 */
public final class BackupBeforeStep implements RestoreStep {
    private static final String RUNNING = "Running";
    private static final String NOT_TAKEN = "NotTaken";
    private static final int MAX_PREFIX_LENGTH = 47;
    private static final int UID_DIGITS = 8;
    private static final int ATTEMPTS = 2;

    private final KubernetesClient client;
    private final MemberConnector etcd;
    private final RestoreInjections injections;
    private final Clock clock;

    public BackupBeforeStep(KubernetesClient client, MemberConnector etcd, RestoreInjections injections, Clock clock) {
        this.client = client;
        this.etcd = etcd;
        this.injections = injections;
        this.clock = clock;
    }

    @Override
    public StepResult run(RestoreContext context) throws InterruptedException {
        BackupBeforeReport report = context.status().backupBefore();
        if (report != null) {
            return report.state().equals(RUNNING) ? follow(context) : new StepResult.Done();
        }
        BackupBefore wanted = context.restore().getSpec().backupBefore();
        if (wanted == BackupBefore.NEVER
                || !context.isInPlace()
                || context.attempts() > 0
                || injections.find(context.restore()).isPresent()
                || (wanted != BackupBefore.REQUIRED && !wasSeenWithData(context))) {
            return new StepResult.Done();
        }
        if (wanted == null) {
            return notTaken(
                    context,
                    "spec.backupBefore is not set. Its default needs Kubernetes 1.36, and an author who may back up this etcd");
        }
        RunningMembers.Responders running = new RunningMembers(etcd).find(context);
        if (!running.hasQuorum()) {
            return notTaken(
                    context,
                    "etcd has no quorum; save a member that still runs first (docs/how-to/save-the-last-member.md)");
        }
        return isEmpty(context, running.pods().getFirst()) ? new StepResult.Done() : start(context);
    }

    private static boolean wasSeenWithData(RestoreContext context) {
        return Optional.ofNullable(context.status().aftermath())
                .map(AftermathReport::replacedRevision)
                .isPresent();
    }

    private boolean isEmpty(RestoreContext context, Pod member) {
        try {
            return !wasSeenWithData(context)
                    && etcd.call(
                                    context.restore(),
                                    context.target(),
                                    member,
                                    connection ->
                                            connection.maintenance().status().revision())
                            <= 1;
        } catch (EtcdException | ProblemException _) {
            return false;
        }
    }

    private StepResult start(RestoreContext context) {
        Optional<EtcdBackupSpec> last = lastOwnBackup(context).map(EtcdBackup::getSpec);
        if (last.isEmpty()) {
            return notTaken(
                    context,
                    "no completed EtcdBackup of " + context.target().reference().text()
                            + " shows a destination; take one first");
        }
        var backup = new EtcdBackup();
        backup.setMetadata(new ObjectMetaBuilder()
                .withNamespace(context.restore().getMetadata().getNamespace())
                .withName(name(context))
                .addToLabels(
                        BeforeRestoreLabel.KEY, context.restore().getMetadata().getName())
                .build());
        backup.setSpec(new EtcdBackupSpec(
                last.get().source(),
                last.get().destination(),
                List.of(),
                DeletionPolicy.RETAIN,
                // Members that differ may be the reason for the restore.
                MemberComparison.SKIP,
                last.get().execution(),
                ATTEMPTS,
                context.restore().getSpec().timeout()));
        try {
            client.resource(backup).create();
        } catch (KubernetesClientException e) {
            if (ApiRejection.needsUserAction(e)) {
                return notTaken(context, "the API server rejected its EtcdBackup: " + ApiRejection.message(e));
            }
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
        context.status().backupBefore(new BackupBeforeReport(RUNNING, name(context), null));
        return new StepResult.Again();
    }

    /** Skips discovered backups: their store may belong to another cluster. */
    private Optional<EtcdBackup> lastOwnBackup(RestoreContext context) {
        String name = context.target().reference().name();
        RestoreTarget target = context.restore().getSpec().target();
        return PagedList.of(client.resources(EtcdBackup.class)
                        .inNamespace(context.restore().getMetadata().getNamespace()))
                .filter(backup -> isCompleted(backup)
                        && backup.getStatus().discovered() == null
                        && name.equals(backup.getStatus().cluster()))
                .filter(backup -> (target.statefulSet() != null
                                && backup.getSpec().source().statefulSet() != null)
                        || (target.owner() != null
                                && backup.getSpec().source().owner() != null
                                && target.owner()
                                        .kind()
                                        .equals(backup.getSpec()
                                                .source()
                                                .owner()
                                                .kind()))
                        || (target.etcdCluster() != null
                                && backup.getSpec().source().etcdCluster() != null))
                .max(Comparator.comparing(backup -> backup.getMetadata().getCreationTimestamp()));
    }

    /** Waits for half of the restore's time at most, so that the other half is left for the restore. */
    private StepResult follow(RestoreContext context) {
        String text = "EtcdBackup/" + name(context);
        EtcdBackup backup = resource(context).get();
        if (backup == null) {
            return notTaken(context, text + " was deleted");
        }
        if (isCompleted(backup)) {
            context.status().backupBefore(new BackupBeforeReport(ArchiveReports.KEPT, name(context), null));
            return new StepResult.Again();
        }
        Optional<EtcdBackupStatus> status = Optional.ofNullable(backup.getStatus());
        String state = status.map(EtcdBackupStatus::message).orElse("it has not started");
        if (status.map(EtcdBackupStatus::terminal).orElse(false)) {
            return notTaken(context, text + " failed: " + state);
        }
        Duration limit =
                DurationText.parse(context.restore().getSpec().timeout()).dividedBy(2);
        if (clock.instant()
                .isAfter(Instant.parse(backup.getMetadata().getCreationTimestamp())
                        .plus(limit))) {
            // A later attempt would save the restored data under this name.
            delete(context);
            return notTaken(context, text + " took more than half of spec.timeout: " + state);
        }
        return new StepResult.Wait(
                Reason.RUNNING, "nothing was touched yet; " + text + " saves the data that will be replaced");
    }

    private static StepResult notTaken(RestoreContext context, String why) {
        context.status().backupBefore(new BackupBeforeReport(NOT_TAKEN, null, StatusText.truncate(why)));
        if (context.restore().getSpec().backupBefore() == BackupBefore.REQUIRED) {
            return new StepResult.Failed(
                    Reason.BACKUP_REFUSED, "the backup before the restore is required, and was not taken: " + why);
        }
        context.draft().warn("the restore went on without a backup of the data that it replaces: " + why);
        return new StepResult.Again();
    }

    /** Deletes a backup that still runs when the restore ends without having touched etcd. */
    void abandon(RestoreContext context) {
        BackupBeforeReport report = context.status().backupBefore();
        if (report != null && report.state().equals(RUNNING)) {
            delete(context);
            context.status().backupBefore(new BackupBeforeReport(NOT_TAKEN, null, "the restore ended first"));
        }
    }

    /** Deletes the backup with its stored object, once the archives are deleted. */
    public void deleteWithArchives(RestoreContext context) {
        if (describe(context.draft()).isPresent()) {
            delete(context);
            context.status().backupBefore(new BackupBeforeReport(ArchiveReports.DELETED, name(context), null));
        }
    }

    private void delete(RestoreContext context) {
        EtcdBackup backup = resource(context).get();
        if (backup != null && BeforeRestoreLabel.isOn(backup) && !backup.isMarkedForDeletion()) {
            // The backup reconciler would add the finalizer too late.
            var finalizers = new LinkedHashSet<>(backup.getMetadata().getFinalizers());
            finalizers.add(BackupReconciler.FINALIZER);
            Map<String, Object> metadata =
                    Map.of("resourceVersion", backup.getMetadata().getResourceVersion(), "finalizers", finalizers);
            resource(context)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            Serialization.asJson(Map.of(
                                    "metadata", metadata, "spec", Map.of("deletionPolicy", DeletionPolicy.DELETE))));
            resource(context).delete();
        }
    }

    /** Says where the replaced data is backed up; empty if it is not. */
    static Optional<String> describe(RestoreStatusDraft draft) {
        return Optional.ofNullable(draft.status().backupBefore())
                .filter(report -> report.state().equals(ArchiveReports.KEPT))
                .map(report -> "EtcdBackup/" + report.name() + " has the data from before the restore");
    }

    private static boolean isCompleted(EtcdBackup backup) {
        return backup.getStatus() != null && backup.getStatus().phase() == BackupPhase.COMPLETED;
    }

    /** Derives the name from the restore's UID, so that a restarted controller finds the same backup. */
    private static String name(RestoreContext context) {
        String etcd = context.target().reference().name();
        return etcd.substring(0, Math.min(etcd.length(), MAX_PREFIX_LENGTH)).replaceAll("[-.]+$", "") + "-before-"
                + context.restore().getMetadata().getUid().substring(0, UID_DIGITS);
    }

    private Resource<EtcdBackup> resource(RestoreContext context) {
        return client.resources(EtcdBackup.class)
                .inNamespace(context.restore().getMetadata().getNamespace())
                .withName(name(context));
    }
}
