package dev.rekindle.controller.restore.run;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.controller.restore.run.PodRemoval.Haste;
import dev.rekindle.controller.restore.run.RestoreStep.StepResult;
import dev.rekindle.controller.restore.run.ReturningMembers.ReturnInstructions;
import dev.rekindle.controller.status.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Cleans up after a failed or cancelled restore and reports the state of the target. If an in-place restore changed no
 * volume, the pods are recreated without the init container and serve the old data again.
 */
final class Ending implements RestoreStep {
    private final ClusterGuard guard;
    private final Handshake handshake;
    private final PodRemoval removal;
    private final Release release;

    Ending(ClusterGuard guard, Handshake handshake, PodRemoval removal, Release release) {
        this.guard = guard;
        this.handshake = handshake;
        this.removal = removal;
        this.release = release;
    }

    @Override
    public StepResult run(Run context) {
        StatusDraft draft = context.draft();
        return cleanUp(context)
                .map(state -> finish(draft, state))
                .orElseGet(() -> new StepResult.Wait(draft.reason(), draft.message()));
    }

    /** Ends the restore although its target cannot be read, so that it does not block other restores. */
    StepResult onProblem(EtcdRestore restore, StatusDraft draft, ProblemException problem) {
        release.everything(restore);
        return finish(draft, "The state of its target could not be read: " + problem.sentence());
    }

    private static StepResult finish(StatusDraft draft, String targetState) {
        draft.end(draft.phase(), draft.reason(), draft.message() + ". " + targetState);
        return new StepResult.Done();
    }

    /** Returns a description of the target's final state, or empty while the cleanup has to wait. */
    private Optional<String> cleanUp(Run context) {
        List<MemberNews> news = context.news();
        boolean restored = news.stream().anyMatch(one -> one.isRestored() && one.isDone());
        if (restored) {
            guard.createIfWanted(context);
        }
        release.injection(context.restore());
        List<MemberNews> injected =
                news.stream().filter(one -> one.pod().isPresent()).toList();
        if (injected.stream()
                .anyMatch(one -> one.pod().filter(InjectedPod::isRunning).isPresent())) {
            return Optional.empty();
        }
        boolean changed = injected.stream().anyMatch(MemberNews::isDone);
        if (!injected.isEmpty() && !changed && context.isInPlace()) {
            if (!handshake.isForgotten(context)) {
                return Optional.empty();
            }
            injected.forEach(one -> removal.remove(one.pod().orElseThrow(), Haste.ORDERLY));
        }
        String state = state(context, injected, changed);
        release.lock(context.restore(), context.target().reference());
        return Optional.of(state);
    }

    private static String state(Run context, List<MemberNews> injected, boolean changed) {
        String target = context.target().reference().text();
        if (context.attempts() == 0) {
            return target + " was not touched";
        }
        String archives = ReturnInstructions.archives(
                context, context.roles().stream().map(PodRole::pod).toList());
        if (changed || !archives.isEmpty()) {
            String done = injected.stream()
                    .filter(MemberNews::isDone)
                    .map(one -> one.role().pod())
                    .collect(Collectors.joining(", "));
            return target + ": " + (done.isEmpty() ? "none" : done) + " of "
                    + context.roles().size()
                    + " members finished the init container; the others were not restored"
                    + archives
                    + Renewing.left(context);
        }
        if (context.isInPlace()) {
            return target + ": no pod reported a change to its volume; " + ReturnInstructions.unchanged(context);
        }
        return injected.isEmpty()
                ? target + ": none of its pods had been created"
                : target
                        + ": its pods do not start etcd, and none reported a change to its volume; delete them to let it start"
                        + " empty, or create another EtcdRestore";
    }
}
