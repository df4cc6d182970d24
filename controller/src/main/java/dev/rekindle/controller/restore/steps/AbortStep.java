package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.controller.restore.steps.PodDeleter.GracePeriod;
import dev.rekindle.controller.restore.steps.RestoreStep.StepResult;
import dev.rekindle.controller.restore.steps.RollbackProgress.RollbackInstructions;
import dev.rekindle.controller.status.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Cleans up after a failed or cancelled restore and reports the state of the target. If an in-place restore changed no
 * volume, the pods are recreated without the init container and serve the old data again.
 */
final class AbortStep implements RestoreStep {
    private final ClusterGuard guard;
    private final InjectionDryRun dryRun;
    private final PodDeleter deleter;
    private final RestoreCleanup cleanup;

    AbortStep(ClusterGuard guard, InjectionDryRun dryRun, PodDeleter deleter, RestoreCleanup cleanup) {
        this.guard = guard;
        this.dryRun = dryRun;
        this.deleter = deleter;
        this.cleanup = cleanup;
    }

    @Override
    public StepResult run(RestoreContext context) {
        RestoreStatusDraft draft = context.draft();
        return cleanUp(context)
                .map(state -> finish(draft, state))
                .orElseGet(() -> new StepResult.Wait(draft.reason(), draft.message()));
    }

    /** Ends the restore although its target cannot be read, so that it does not block other restores. */
    StepResult onProblem(EtcdRestore restore, RestoreStatusDraft draft, ProblemException problem) {
        cleanup.removeAll(restore);
        return finish(draft, "The state of its target could not be read: " + problem.userMessage());
    }

    private static StepResult finish(RestoreStatusDraft draft, String targetState) {
        draft.finish(draft.phase(), draft.reason(), draft.message() + ". " + targetState);
        return new StepResult.Done();
    }

    /** Returns a description of the target's final state, or empty while the cleanup has to wait. */
    private Optional<String> cleanUp(RestoreContext context) {
        MemberData.addLateResults(context);
        List<MemberPodState> podStates = context.podStates();
        boolean restored = podStates.stream().anyMatch(one -> one.getsSnapshot() && one.isDone());
        if (restored) {
            guard.createIfWanted(context);
        }
        cleanup.removeInjection(context.restore());
        List<MemberPodState> injected =
                podStates.stream().filter(one -> one.pod().isPresent()).toList();
        if (injected.stream()
                .anyMatch(one -> one.pod().filter(InjectedPod::isRunning).isPresent())) {
            return Optional.empty();
        }
        boolean changed = injected.stream().anyMatch(MemberPodState::isDone);
        if (!injected.isEmpty() && !changed && context.isInPlace()) {
            if (!dryRun.isInjectionGone(context)) {
                return Optional.empty();
            }
            injected.forEach(one -> deleter.delete(one.pod().orElseThrow(), GracePeriod.DEFAULT));
        }
        String state = state(context, injected, changed);
        cleanup.unlock(context.restore(), context.target().reference());
        return Optional.of(state);
    }

    private static String state(RestoreContext context, List<MemberPodState> injected, boolean changed) {
        String target = context.target().reference().text();
        if (context.attempts() == 0) {
            return target + " was not touched";
        }
        String archives = RollbackInstructions.archives(
                context, context.roles().stream().map(PodRole::pod).toList());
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
