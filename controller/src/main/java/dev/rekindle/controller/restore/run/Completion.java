package dev.rekindle.controller.restore.run;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.api.restore.Role;
import dev.rekindle.controller.restore.run.MemberNews.MemberState;
import dev.rekindle.controller.restore.run.PodRemoval.Haste;
import dev.rekindle.controller.restore.run.RestoreStep.StepResult;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Finishes a restore whose members are verified: creates the guard, deletes the injection, waits for the cluster to
 * reach its full size, and unlocks the target. From here on, a lost volume cannot bring the old data back.
 */
final class Completion implements RestoreStep {
    private final Wholeness wholeness;
    private final ClusterGuard guard;
    private final InjectionOrder orders;
    private final PodWatches watches;
    private final PodRemoval removal;
    private final Renewing renewing;
    private final Release release;

    Completion(
            MemberEtcd etcd,
            ClusterGuard guard,
            InjectionOrder orders,
            PodWatches watches,
            PodRemoval removal,
            Renewing renewing,
            Release release) {
        this.wholeness = new Wholeness(etcd);
        this.guard = guard;
        this.orders = orders;
        this.watches = watches;
        this.removal = removal;
        this.renewing = renewing;
        this.release = release;
    }

    /**
     * Returns {@code Done} when the cluster is complete, its pods match their owner's spec, and only the guard is left.
     */
    @Override
    public StepResult run(Run context) throws ProblemException {
        boolean guarded = guard.createIfWanted(context);
        return switch (look(context)) {
            case Wholeness.Found.Split(String message) ->
                new StepResult.Failed(Reason.PROOF_FAILED, message + "; do not use it");
            case Wholeness.Found.Growing(String message) -> scaleOut(context, message);
            case Wholeness.Found.Whole(String initialCluster) -> {
                if (guarded) {
                    guard.ensure(context.target(), Optional.of(initialCluster));
                }
                yield finish(context, guarded);
            }
        };
    }

    /**
     * Skips the hashes during a rollout. They are compared before the first pod is deleted and after the last one is
     * back.
     */
    private Wholeness.Found look(Run context) throws ProblemException {
        Wholeness.Found found = wholeness.members(context);
        boolean between = !Renewing.due(context).isEmpty()
                && orders.find(context.restore()).isEmpty();
        return found instanceof Wholeness.Found.Whole whole && !between ? wholeness.hashes(context, whole) : found;
    }

    /**
     * Keeps injecting the joiners, but no longer the restored members, while the owner scales out.
     *
     * @param message what the cluster still lacks
     */
    private StepResult scaleOut(Run context, String message) throws ProblemException {
        if (!context.joiners().isEmpty()) {
            orders.ensure(context.restore(), InjectionOrder.joiners(context));
        }
        orders.withdrawFirst(context.restore());
        // A joiner that starts with its old data would wait for the old cluster forever.
        watches.ensure(context, context.joiners(), List.of());
        removal.deleteAll(context.uninjectedPods(context.joiners()), Haste.AT_ONCE);
        updateJoiners(context, member -> latest(context, member));
        return context.news().stream()
                .filter(news -> !news.isRestored())
                .flatMap(news -> news.refusal().stream()
                        .<StepResult>map(end ->
                                new StepResult.Failed(end.reason(), news.role().pod() + ": " + end.message())))
                .findFirst()
                .orElseGet(() -> new StepResult.Wait(
                        Reason.WAITING_FOR_PODS,
                        "the restored members are verified; waiting for the cluster to reach its full size: "
                                + message));
    }

    private StepResult finish(Run context, boolean guarded) {
        release.injection(context.restore());
        List<Pod> due = Renewing.due(context);
        if (!due.isEmpty()) {
            return new StepResult.Wait(
                    Reason.RUNNING, "the restored members are verified; " + renewing.take(context, due));
        }
        release.lock(context.restore(), context.target().reference());
        updateJoiners(context, member -> joined(latest(context, member)));
        context.status().aftermath(Aftermath.completed(context.status().aftermath(), guarded));
        String message = "restored " + context.target().reference().text() + " at revision "
                + context.snapshot().revision() + (context.bump() > 0 ? " raised by " + context.bump() : "")
                + "; see status.aftermath for the next steps";
        context.draft().end(RestorePhase.COMPLETED, Reason.COMPLETED, message);
        return new StepResult.Done();
    }

    private static void updateJoiners(Run context, UnaryOperator<RestoredMember> update) {
        context.status()
                .members(context.status().members().stream()
                        .map(member -> member.role() == Role.JOINER ? update.apply(member) : member)
                        .toList());
    }

    /** The last joiner may have reported its archive since the status was written. */
    private static RestoredMember latest(Run context, RestoredMember member) {
        return context.news().stream()
                .filter(news -> news.role().pod().equals(member.pod()))
                .findFirst()
                .map(news -> news.report(Optional.of(member)))
                .orElse(member);
    }

    private static RestoredMember joined(RestoredMember member) {
        return RestoredMemberBuilder.builder(member)
                .state(MemberState.PROVED.toString())
                .progress(null)
                .build();
    }
}
