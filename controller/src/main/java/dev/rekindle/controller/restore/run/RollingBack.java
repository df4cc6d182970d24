package dev.rekindle.controller.restore.run;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Sentences;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Rolls back an in-place restore whose data does not boot or fails verification: puts the old data back on each volume
 * and waits until it serves. The rollback gets its own {@code spec.timeout}, and cancelling does not interrupt it.
 */
final class RollingBack implements RestoreStep {
    /** Separates the cause from the progress in {@code status.message}, and is parsed from there. */
    private static final String SINCE = ". Rolling back: ";

    /** Restore, rollback and pod rollout each get one {@code spec.timeout}. */
    private static final int WAYS = 3;

    private static final int SHORTEST_CAUSE = 200;

    private final TargetLock locks;
    private final Recalling recalling;
    private final OldCluster cluster;
    private final Renewing renewing;
    private final Release release;
    private final Clock clock;

    RollingBack(
            TargetLock locks,
            Recalling recalling,
            OldCluster cluster,
            Renewing renewing,
            Release release,
            Clock clock) {
        this.locks = locks;
        this.recalling = recalling;
        this.cluster = cluster;
        this.renewing = renewing;
        this.release = release;
        this.clock = clock;
    }

    @Override
    public StepResult run(Run run) throws ProblemException, InterruptedException {
        switch (locks.acquire(run.target().reference(), run.lock())) {
            case LockOutcome.Held() -> {}
            case LockOutcome.Busy(String holder) -> {
                // The lock is released just before the final status write, so another restore can take it in between.
                return failed(
                        run, "restore " + holder + " has locked the target; see status.members" + Renewing.left(run));
            }
            case LockOutcome.Absent() -> {
                return failed(run, run.target().reference().text() + " is gone or being deleted" + Renewing.left(run));
            }
        }
        return isBackInService(run) ? renew(run) : goBack(run);
    }

    private StepResult goBack(Run run) throws ProblemException, InterruptedException {
        Optional<String> others = recalling.take(run);
        var members = ReturningMembers.of(run);
        run.status().members(members.reports());
        if (others.isPresent()) {
            return goOn(run.restore(), run.draft(), others.get());
        }
        List<MemberNews> underWay = members.underWay();
        if (!underWay.isEmpty() && !isLate(run.restore(), run.draft())) {
            return goOn(run.restore(), run.draft(), Watching.words(underWay));
        }
        return switch (look(run, members)) {
            case OldCluster.Found.NotYet(String message) -> notInService(run, members, message);
            case OldCluster.Found.Serves(String id, List<String> silent) ->
                Renewing.due(run).isEmpty()
                                || members.back().size() < run.roles().size()
                        ? served(run, id, silent, members.refusals() + members.late())
                        : letGo(run);
        };
    }

    private OldCluster.Found look(Run run, ReturningMembers members) throws ProblemException {
        List<Pod> back = members.back();
        return members.areEnough()
                ? cluster.look(run, back, run.size(), run.restoredClusterId())
                : new OldCluster.Found.NotYet("the old data is back in place on " + back.size() + " of " + run.size()
                        + " members, which is not a quorum" + members.refusals());
    }

    /**
     * Waits while time or the user can help. If only the user can, cancelling ends the restore at once; the commands
     * still work afterwards.
     */
    private StepResult notInService(Run run, ReturningMembers members, String message) {
        String instructions = members.instructions();
        boolean isUnderWay = members.areEnough() || !members.underWay().isEmpty();
        boolean isAwaited = !instructions.isEmpty() && !Run.isUnwanted(run.restore());
        String state = message + members.late();
        return isUnderWay || isAwaited
                ? goOn(run.restore(), run.draft(), state + instructions)
                : failed(run, state + Renewing.left(run) + instructions);
    }

    /** Handles an unreadable target: retries unless it is gone. */
    StepResult unseen(EtcdRestore restore, StatusDraft draft, ProblemException problem) {
        return problem.reason() == Reason.TARGET_NOT_FOUND
                ? end(restore, draft, RestorePhase.FAILED, "It was not rolled back: " + problem.sentence())
                : goOn(restore, draft, problem.sentence());
    }

    /**
     * Deletes the injection so that the pods can get their probes back. The status must first record that all members
     * are rolled back, or the injection would be created again.
     */
    private StepResult letGo(Run run) {
        if (!allBack(run.restore())) {
            return new StepResult.Again();
        }
        release.injection(run.restore());
        return goOn(
                run.restore(), run.draft(), "the old data is in service again; recreating its pods with their probes");
    }

    /** Returns whether all members are rolled back and the injection is deleted. */
    private boolean isBackInService(Run run) {
        return allBack(run.restore()) && recalling.began(run.restore()).isEmpty();
    }

    private static boolean allBack(EtcdRestore restore) {
        List<RestoredMember> members = Optional.ofNullable(restore.getStatus())
                .map(EtcdRestoreStatus::members)
                .orElse(List.of());
        return !members.isEmpty()
                && members.stream()
                        .allMatch(member -> MemberState.ROLLED_BACK.toString().equals(member.state()));
    }

    /** Recreates one pod at a time, each once all members follow one leader. */
    private StepResult renew(Run run) throws ProblemException {
        List<Pod> pods = run.pods().toList();
        List<Pod> due = Renewing.due(run);
        return switch (cluster.look(run, pods, run.size(), run.restoredClusterId())) {
            case OldCluster.Found.NotYet(String message) -> goOn(run.restore(), run.draft(), message);
            case OldCluster.Found.Serves(String id, List<String> silent) -> {
                int serving = pods.size() - silent.size();
                boolean whole = serving == run.roles().size();
                if ((whole && due.isEmpty()) || isLate(run.restore(), run.draft())) {
                    yield served(run, id, silent, "");
                }
                yield goOn(
                        run.restore(),
                        run.draft(),
                        "the old data is in service again; "
                                + (whole
                                        ? renewing.take(run, due)
                                        : serving + " of " + run.roles().size() + " members serve"));
            }
        };
    }

    private StepResult served(Run run, String id, List<String> silent, String refusals) {
        return end(
                run.restore(),
                run.draft(),
                // A restore that was cancelled before it changed any data ends as Cancelled.
                run.draft().reason() == Reason.CANCELLED ? RestorePhase.CANCELLED : RestorePhase.ROLLED_BACK,
                "It was rolled back: the old data is in service again, in cluster " + id
                        + (silent.isEmpty() ? "" : "; not answering yet: " + String.join(", ", silent))
                        + refusals
                        + "; any restored data is kept on the volumes, see status.members"
                        + Renewing.left(run));
    }

    private StepResult goOn(EtcdRestore restore, StatusDraft draft, String message) {
        return isLate(restore, draft)
                ? end(
                        restore,
                        draft,
                        RestorePhase.FAILED,
                        "Its rollback took longer than " + restore.getSpec().timeout()
                                + " and was stopped; last status: " + message)
                : new StepResult.Wait(draft.reason(), sentence(draft, SINCE + message));
    }

    /**
     * The rollback has {@code spec.timeout} from the creation of its injection. The pod rollout afterwards gets the
     * same again.
     */
    private boolean isLate(EtcdRestore restore, StatusDraft draft) {
        Duration timeout = DurationText.parse(restore.getSpec().timeout());
        return recalling
                .began(restore)
                .map(began -> clock.instant().isAfter(began.plus(timeout)))
                .orElseGet(() -> draft.isOlderThan(timeout.multipliedBy(WAYS)));
    }

    private StepResult failed(Run run, String message) {
        return end(run.restore(), run.draft(), RestorePhase.FAILED, "Its rollback did not finish: " + message);
    }

    private StepResult end(EtcdRestore restore, StatusDraft draft, RestorePhase how, String sentence) {
        release.everything(restore);
        draft.end(how, draft.reason(), sentence(draft, ". " + sentence));
        return new StepResult.Done();
    }

    /** Joins cause and progress. Truncates the cause if needed, because the rest may end with a command. */
    private static String sentence(StatusDraft draft, String rest) {
        return Sentences.fitted(cause(draft), Math.max(SHORTEST_CAUSE, Sentences.LONGEST - rest.length())) + rest;
    }

    private static String cause(StatusDraft draft) {
        String message = draft.message();
        int since = message.indexOf(SINCE);
        return since < 0 ? message : message.substring(0, since);
    }
}
