package dev.rekindle.controller.restore.run;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.api.restore.Role;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;

/**
 * Finishes a restore whose members are verified: creates the guard, deletes the injection, waits for the cluster to
 * reach its full size, and unlocks the target. From here on, a lost volume cannot bring the old data back.
 */
final class Completion {
    private final Wholeness wholeness;
    private final ClusterGuard guard;
    private final InjectionOrder orders;
    private final Growth growth;
    private final Renewing renewing;
    private final Release release;

    Completion(
            Wholeness wholeness,
            ClusterGuard guard,
            InjectionOrder orders,
            Growth growth,
            Renewing renewing,
            Release release) {
        this.wholeness = wholeness;
        this.guard = guard;
        this.orders = orders;
        this.growth = growth;
        this.renewing = renewing;
        this.release = release;
    }

    /**
     * Returns {@code Done} when the cluster is complete, its pods match their owner's spec, and only the guard is left.
     */
    StepResult take(Run run) throws ProblemException {
        boolean guarded = ClusterGuard.isWanted(run) && guard.stands(run.target());
        if (ClusterGuard.isWanted(run) && !guarded) {
            guarded = guard.ensure(run.target(), Optional.empty());
        }
        return switch (look(run)) {
            case Wholeness.Found.Split(String message) ->
                new StepResult.Failed(Reason.PROOF_FAILED, message + "; do not use it");
            case Wholeness.Found.Growing(String message) -> growth.take(run, message);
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

    private StepResult whole(Run run, boolean guarded) {
        release.injection(run.restore());
        List<Pod> due = Renewing.due(run);
        if (!due.isEmpty()) {
            return new StepResult.Wait(Reason.RUNNING, "the restored members are verified; " + renewing.take(run, due));
        }
        release.lock(run.restore(), run.target().reference());
        conclude(run, guarded);
        return new StepResult.Done();
    }

    private static void conclude(Run run, boolean guarded) {
        run.draft()
                .members(run.draft().build().members().stream()
                        .map(member -> member.role() == Role.JOINER ? joined(latest(run, member)) : member)
                        .toList());
        Optional.ofNullable(Aftermath.completed(run.draft().build().aftermath(), guarded))
                .ifPresent(report -> run.draft().aftermath(report));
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
        return new RestoredMember(
                member.pod(),
                member.role(),
                MemberState.PROVED.toString(),
                null,
                member.reason(),
                member.message(),
                member.memberId(),
                member.hashKv(),
                member.archive());
    }
}
