package dev.rekindle.controller.restore.machine;

import dev.rekindle.api.restore.ArchiveReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.controller.admission.AdmissionPolicies;
import dev.rekindle.controller.restore.rollback.ArchivePods;
import dev.rekindle.controller.restore.rollback.DeleteArchivesStep;
import dev.rekindle.controller.restore.rollback.OtherRestores;
import dev.rekindle.controller.restore.rollback.UndoPolicy;
import dev.rekindle.controller.restore.rollback.UndoStep;
import dev.rekindle.controller.restore.state.ArchiveReports;
import dev.rekindle.controller.restore.state.MemberData;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Follows restores that have ended: keeps their reports true, and answers {@code undo} and {@code deleteArchives}. */
final class EndedRestores {
    /** Each pod has a shorter timeout. This one ends a request whose pods vanish or cannot be created. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final KubernetesClient client;
    private final ArchivePods pods;
    private final RestoreStateMachine.TargetObserver observer;
    private final UndoStep undo;
    private final DeleteArchivesStep deletion;

    EndedRestores(
            KubernetesClient client,
            ArchivePods pods,
            RestoreStateMachine.TargetObserver observer,
            UndoStep undo,
            DeleteArchivesStep deletion) {
        this.client = client;
        this.pods = pods;
        this.observer = observer;
        this.undo = undo;
        this.deletion = deletion;
    }

    /** Updates the draft, and returns whether pods are at work. */
    boolean run(EtcdRestore restore, RestoreStatusDraft draft) throws InterruptedException {
        boolean isBusy = answer(restore, draft);
        // An accepted undo runs under the rollback's deadline.
        if (Boolean.TRUE.equals(draft.status().terminal())
                && enforceDeadline(restore, draft, "the pods for the archives vanish or do not finish")) {
            pods.remove(restore);
            return false;
        }
        return isBusy;
    }

    /**
     * Refuses requests that have been open for too long, and returns whether it did. An undo that stayed open could stop
     * etcd days later.
     */
    boolean enforceDeadline(EtcdRestore restore, RestoreStatusDraft draft, String observed) {
        boolean isOpen = hasOpenRequest(restore, draft);
        boolean isOverdue = isOpen && draft.isStepOlderThan(TIMEOUT);
        if (isOverdue) {
            refuseAll(restore, draft, "there was no result within " + TIMEOUT.toMinutes() + " minutes: " + observed);
        }
        if (isOpen && !isOverdue) {
            draft.startStep();
        } else {
            draft.endStep();
        }
        return isOverdue;
    }

    /** Stops and refuses the open requests. */
    void abandon(EtcdRestore restore, RestoreStatusDraft draft, String cause) {
        if (draft.status().token() != null) {
            pods.remove(restore);
        }
        refuseAll(restore, draft, cause);
        draft.endStep();
    }

    static boolean hasOpenRequest(EtcdRestore restore, RestoreStatusDraft draft) {
        return UndoStep.isPending(restore, draft) || isDeletionOpen(restore, draft);
    }

    private static boolean isDeletionOpen(EtcdRestore restore, RestoreStatusDraft draft) {
        return DeleteArchivesStep.isPending(restore, draft)
                || ArchiveReports.has(draft.status().archives(), ArchiveReports.DELETING);
    }

    private boolean answer(EtcdRestore restore, RestoreStatusDraft draft) throws InterruptedException {
        DeleteArchivesStep.resetIfWithdrawn(restore, draft);
        if (draft.status().token() == null || draft.status().members().isEmpty()) {
            refuseAll(restore, draft, "the restore touched nothing");
            return false;
        }
        if (!needsTarget(restore, draft)) {
            return false;
        }
        try {
            if (UndoStep.isPending(restore, draft) || DeleteArchivesStep.isPending(restore, draft)) {
                AdmissionPolicies.requireForRequest(client, restore.getSpec());
            }
            return run(new RestoreContext(restore, observer.observe(restore), draft));
        } catch (ProblemException e) {
            refuseAll(restore, draft, e.userMessage());
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            refuseAll(restore, draft, "the controller has no access to the target; enable the namespace");
        }
        return false;
    }

    /** Returns false once nothing is left on the volumes and nothing is asked, so that old restores cost no requests. */
    private static boolean needsTarget(EtcdRestore restore, RestoreStatusDraft draft) {
        List<ArchiveReport> archives = draft.status().archives();
        boolean mayKeepData = archives.isEmpty()
                ? restore.getSpec().existingData() == ExistingData.ARCHIVE
                        || draft.status().members().stream().anyMatch(member -> member.archive() != null)
                : archives.stream().anyMatch(archive -> !archive.state().equals(ArchiveReports.DELETED));
        return mayKeepData
                || Boolean.TRUE.equals(restore.getSpec().undo())
                || Boolean.TRUE.equals(restore.getSpec().deleteArchives());
    }

    private boolean run(RestoreContext context) throws ProblemException, InterruptedException {
        OtherRestores others = OtherRestores.read(client, context.restore());
        Optional<String> replacement = others.describeReplacement(context);
        MemberData.addLateResults(context);
        if (replacement.isPresent()) {
            MemberData.clear(context);
        } else {
            MemberData.update(context);
        }
        ArchiveReports.update(context);
        boolean isDeleting = deletion.run(context, others);
        Optional<String> obstacle =
                UndoPolicy.findObstacle(context).or(others::describeRunning).or(() -> replacement);
        if (UndoStep.isPending(context.restore(), context.draft())) {
            return undo.answerAfterEnd(context, obstacle) || isDeleting;
        }
        UndoStep.offer(context, obstacle);
        return isDeleting;
    }

    void refuseAll(EtcdRestore restore, RestoreStatusDraft draft, String cause) {
        if (isDeletionOpen(restore, draft)) {
            deletion.refuse(draft, cause);
        }
        if (UndoStep.isPending(restore, draft)) {
            undo.refuse(draft, cause);
        } else if (draft.status().undo() != null) {
            UndoStep.offer(restore, draft, false, cause);
        }
    }
}
