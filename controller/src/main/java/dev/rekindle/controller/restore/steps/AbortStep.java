package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.controller.restore.injection.InjectionDryRun;
import dev.rekindle.controller.restore.state.ClusterGuard;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.MemberData;
import dev.rekindle.controller.restore.state.MemberPodState;
import dev.rekindle.controller.restore.state.PodDeleter;
import dev.rekindle.controller.restore.state.PodDeleter.GracePeriod;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStep;
import dev.rekindle.controller.restore.state.RestoreStep.StepResult;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Cleans up after a failed or cancelled restore and reports the state of the target. If an in-place restore changed no
 * volume, the pods are recreated without the init container and serve the old data again.
 */
public final class AbortStep implements RestoreStep {
    private final BackupBeforeStep backup;
    private final ClusterGuard guard;
    private final InjectionDryRun dryRun;
    private final PodDeleter deleter;
    private final RestoreCleanup cleanup;

    public AbortStep(
            BackupBeforeStep backup,
            ClusterGuard guard,
            InjectionDryRun dryRun,
            PodDeleter deleter,
            RestoreCleanup cleanup) {
        this.backup = backup;
        this.guard = guard;
        this.dryRun = dryRun;
        this.deleter = deleter;
        this.cleanup = cleanup;
    }

    @Override
    public StepResult run(RestoreContext context) throws InterruptedException {
        backup.abandon(context);
        MemberData.addLateResults(context);
        List<MemberPodState> podStates = context.podStates();
        if (podStates.stream().anyMatch(one -> one.getsSnapshot() && one.isDone())) {
            guard.createIfWanted(context);
        }
        cleanup.removeInjection(context.restore());
        List<MemberPodState> injected =
                podStates.stream().filter(one -> one.pod().isPresent()).toList();
        List<Pod> pods = injected.stream().flatMap(one -> one.pod().stream()).toList();
        List<Pod> running = pods.stream().filter(InjectedPod::isRunning).toList();
        var ending = new EndingRestore(context.restore(), context.draft());
        if (!running.isEmpty()) {
            String observed = InjectedPod.LOCALIZE + " still runs in " + PodRollout.names(running);
            return ending.isOverdue() ? finish(context, abandoned(context, observed)) : waitFor(ending, observed);
        }
        boolean changed = injected.stream().anyMatch(MemberPodState::isDone);
        Optional<String> problem = Optional.empty();
        if (!injected.isEmpty() && !changed && context.isInPlace()) {
            problem = dryRun.checkGone(context);
            if (problem.isPresent() && !ending.isOverdue()) {
                return waitFor(ending, problem.get());
            }
            // Safe even if the injection still applies: without the ticket, a new pod cannot restore anything.
            pods.forEach(pod -> deleter.delete(pod, GracePeriod.DEFAULT));
        }
        return finish(
                context,
                state(context, injected, changed)
                        + problem.map(observed -> "; but at the cleanup's deadline " + observed
                                        + ", so delete any new pod that has " + InjectedPod.LOCALIZE)
                                .orElse(""));
    }

    /** Ends the restore although its target cannot be read, so that it does not block other restores. */
    public StepResult onProblem(EtcdRestore restore, RestoreStatusDraft draft, ProblemException problem) {
        cleanup.removeAll(restore);
        new EndingRestore(restore, draft)
                .finish(draft.phase(), "The state of its target could not be read: " + problem.userMessage());
        return new StepResult.Done();
    }

    private static StepResult waitFor(EndingRestore ending, String observed) {
        return new StepResult.Wait(ending.draft().reason(), ending.waiting(observed));
    }

    private StepResult finish(RestoreContext context, String targetState) {
        cleanup.unlock(context.restore(), context.target().reference());
        new EndingRestore(context.restore(), context.draft())
                .finish(context.draft().phase(), targetState);
        return new StepResult.Done();
    }

    /** No pod is deleted here: members with old and with restored data might then start side by side. */
    private static String abandoned(RestoreContext context, String observed) {
        return context.target().reference().text() + ": at the cleanup's deadline " + observed
                + " and may yet replace the data there, so the pods were left alone; check the node, then see status.members"
                + " and status.undo" + archives(context);
    }

    private static String archives(RestoreContext context) {
        return RollbackInstructions.archives(
                context, context.roles().stream().map(PodRole::pod).toList());
    }

    private static String state(RestoreContext context, List<MemberPodState> injected, boolean changed) {
        String target = context.target().reference().text();
        if (context.attempts() == 0) {
            return target + " was not touched";
        }
        String archives = archives(context);
        if (changed || !archives.isEmpty()) {
            String done = injected.stream()
                    .filter(MemberPodState::isDone)
                    .map(one -> one.role().pod())
                    .collect(Collectors.joining(", "));
            return target + ": " + (done.isEmpty() ? "none" : done) + " of "
                    + context.roles().size()
                    + " members finished the init container; the others were not restored"
                    + archives
                    + PodRollout.describeOutdated(context);
        }
        if (context.isInPlace()) {
            return target + ": no pod reported a change to its volume; " + RollbackInstructions.unchanged(context);
        }
        return injected.isEmpty()
                ? target + ": none of its pods had been created"
                : target
                        + ": its pods do not start etcd, and none reported a change to its volume; delete them to let it start"
                        + " empty, or create another EtcdRestore";
    }
}
