package dev.rekindle.controller.restore.run;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.api.restore.Role;
import dev.rekindle.controller.restore.run.PodRemoval.Haste;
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
    public StepResult run(Run run) throws ProblemException {
        boolean guarded = guard.createIfWanted(run);
        return switch (look(run)) {
            case Wholeness.Found.Split(String message) ->
                new StepResult.Failed(Reason.PROOF_FAILED, message + "; do not use it");
            case Wholeness.Found.Growing(String message) -> scaleOut(run, message);
            case Wholeness.Found.Whole(String initialCluster) -> {
                if (guarded) {
                    guard.ensure(run.target(), Optional.of(initialCluster));
                }
                yield whole(run, guarded);
            }
        };
    }

    /**
     * Skips the hashes during a rollout. They are compared before the first pod is deleted and after the last one is
     * back.
     */
    private Wholeness.Found look(Run run) throws ProblemException {
        Wholeness.Found found = wholeness.members(run);
        boolean between =
                !Renewing.due(run).isEmpty() && orders.find(run.restore()).isEmpty();
        return found instanceof Wholeness.Found.Whole whole && !between ? wholeness.hashes(run, whole) : found;
    }

    /**
     * Keeps injecting the joiners, but no longer the restored members, while the owner scales out.
     *
     * @param message what the cluster still lacks
     */
    private StepResult scaleOut(Run run, String message) throws ProblemException {
        if (!run.joiners().isEmpty()) {
            orders.ensure(run.restore(), InjectionOrder.joiners(run));
        }
        orders.withdrawFirst(run.restore());
        // A joiner that starts with its old data would wait for the old cluster forever.
        watches.ensure(run, run.joiners(), List.of());
        removal.deleteAll(run.uninjectedPods(run.joiners()), Haste.AT_ONCE);
        updateJoiners(run, member -> latest(run, member));
        return run.news().stream()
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

    private StepResult whole(Run run, boolean guarded) {
        release.injection(run.restore());
        List<Pod> due = Renewing.due(run);
        if (!due.isEmpty()) {
            return new StepResult.Wait(Reason.RUNNING, "the restored members are verified; " + renewing.take(run, due));
        }
        release.lock(run.restore(), run.target().reference());
        updateJoiners(run, member -> joined(latest(run, member)));
        run.status().aftermath(Aftermath.completed(run.status().aftermath(), guarded));
        String message = "restored " + run.target().reference().text() + " at revision "
                + run.snapshot().revision() + (run.bump() > 0 ? " raised by " + run.bump() : "")
                + "; see status.aftermath for the next steps";
        run.draft().end(RestorePhase.COMPLETED, Reason.COMPLETED, message);
        return new StepResult.Done();
    }

    private static void updateJoiners(Run run, UnaryOperator<RestoredMember> update) {
        run.status()
                .members(run.status().members().stream()
                        .map(member -> member.role() == Role.JOINER ? update.apply(member) : member)
                        .toList());
    }

    /** The last joiner may have reported its archive since the status was written. */
    private static RestoredMember latest(Run run, RestoredMember member) {
        return run.news().stream()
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
