package dev.rekindle.controller.restore.machine;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.kube.ControlPlaneRestores;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.MemberData;
import dev.rekindle.controller.restore.state.PodDeleter;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.controller.restore.steps.CozystackMemberIds;
import dev.rekindle.controller.restore.steps.PodRollout;
import dev.rekindle.controller.restore.steps.RestoreCleanup;
import dev.rekindle.controller.restore.steps.StopClientsStep;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.util.List;

/**
 * Ends the work that a restore of the control plane has brought back. The volumes are newer than such a status, so
 * neither going on nor rolling back is safe.
 */
record RevivedRestores(
        KubernetesClient client,
        RestoreStateMachine.TargetObserver observer,
        RestoreCleanup cleanup,
        EndedRestores ended,
        Clock clock) {
    /** Rules out a rollback and an undo. */
    private static final Reason REASON = Reason.TARGET_CHANGED;

    /** Returns whether the restore had such work. */
    boolean end(EtcdRestore restore) {
        RestoreStatusDraft draft = RestoreStatusDraft.of(restore, clock);
        boolean hasEnded = RestoreStatusStore.isTerminal(restore);
        if ((hasEnded && !EndedRestores.hasOpenRequest(restore, draft)) || !isRevived(restore)) {
            return false;
        }
        if (hasEnded) {
            ended.abandon(
                    restore,
                    draft,
                    ControlPlaneRestores.CAUSE
                            + ", and it may have been carried out since; check etcd, then ask again if needed");
            draft.confirmConditions();
        } else {
            fail(restore, draft);
        }
        new RestoreStatusStore(client).write(restore, draft);
        return true;
    }

    /** The version in the status outlasts any write since the control plane came back. */
    private boolean isRevived(EtcdRestore restore) {
        String start = restore.getStatus() == null ? null : restore.getStatus().startResourceVersion();
        return start == null
                ? ControlPlaneRestores.predates(client, restore)
                : ControlPlaneRestores.isBetween(start, ControlPlaneRestores.currentVersion(client, restore));
    }

    /** Detects a status write that was retried until the restored control plane took it. */
    static boolean wasWrittenSinceRevival(EtcdRestore restore) {
        return ControlPlaneRestores.isBetween(
                restore.getStatus().startResourceVersion(),
                restore.getMetadata().getResourceVersion());
    }

    private void fail(EtcdRestore restore, RestoreStatusDraft draft) {
        String target = Targets.reference(restore).text();
        try {
            String pods = draft.status().token() == null ? "" : cleanUp(restore, draft);
            draft.status().target(target).progress(null).podRequest(null);
            draft.finish(
                    RestorePhase.FAILED,
                    REASON,
                    ControlPlaneRestores.CAUSE + ". " + target
                            + " may have newer data, so it is neither restored nor rolled back. Check its data, and create another EtcdRestore if needed"
                            + pods);
            ended.refuseAll(restore, draft, ControlPlaneRestores.CAUSE);
            new CozystackMemberIds(client).clear(restore, draft);
            new StopClientsStep(client, clock).resumeAll(restore, draft, true);
        } catch (KubernetesClientException e) {
            RestoreStatusDraft stored = RestoreStatusDraft.of(restore, clock);
            stored.transition(
                    RestorePhase.FAILED,
                    REASON,
                    ControlPlaneRestores.CAUSE + ". Cleaning up: " + new FailedRound(e).describe());
            new RestoreStatusStore(client).write(restore, stored);
            throw e;
        }
    }

    /** Returns advice on the pods, if there is any. */
    private String cleanUp(EtcdRestore restore, RestoreStatusDraft draft) {
        cleanup.removeAllTicketFirst(restore);
        try {
            var context = new RestoreContext(restore, observer.observe(restore), draft);
            MemberData.clear(context);
            stopInitContainers(context);
            return context.attempts() == 0
                    ? ""
                    : "; delete any pod that is stuck in " + InjectedPod.LOCALIZE
                            + PodRollout.describeOutdated(context);
        } catch (ProblemException e) {
            return "; its pods could not be read: " + e.userMessage();
        }
    }

    /**
     * Deletes the pods that could still change a volume. If one is done, all stay: members with old and with restored data
     * must not start side by side. So does a pod whose status is from the backup, since it may have served ever since.
     */
    private void stopInitContainers(RestoreContext context) {
        List<Pod> injected = context.pods()
                .filter(pod -> InjectedPod.hasToken(pod, context.token()))
                .toList();
        if (context.isInPlace() && injected.stream().noneMatch(InjectedPod::isDone)) {
            List<Pod> starting = injected.stream()
                    .filter(pod -> pod.getSpec().getNodeName() == null
                            || ControlPlaneRestores.isBetween(
                                    context.status().startResourceVersion(),
                                    pod.getMetadata().getResourceVersion()))
                    .toList();
            new PodDeleter(client).deleteAll(starting, PodDeleter.GracePeriod.ONE_SECOND);
        }
    }
}
