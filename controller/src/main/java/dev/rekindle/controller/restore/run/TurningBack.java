package dev.rekindle.controller.restore.run;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.api.restore.Role;
import dev.rekindle.api.restore.Rollback;
import java.util.stream.Stream;

/** Decides whether a failed or cancelled restore is rolled back. */
final class TurningBack {
    private TurningBack() {}

    /**
     * Applies the decision to a step's result, so that {@code Failed} or {@code Cancelled} is never written if a
     * rollback follows.
     */
    static StepResult decide(Run run, StepResult result) {
        if (result instanceof StepResult.Failed(Reason reason, String message)) {
            run.draft().say(RestorePhase.FAILED, reason, message);
            begins(run);
            return new StepResult.Again();
        }
        if (run.status().phase() == RestorePhase.CANCELLED) {
            begins(run);
        }
        return result;
    }

    /** Sets the phase {@code RollingBack} if a rollback is due, and returns whether it is. */
    static boolean begins(Run run) {
        if (!isDue(run)) {
            return false;
        }
        run.draft()
                .say(
                        RestorePhase.ROLLING_BACK,
                        run.draft().reason(),
                        run.draft().message());
        return true;
    }

    /**
     * Returns whether a rollback is due. Data is not rolled back after a cancel, because the user may want to inspect
     * it, or after verification, because clients may rely on it. A rollback is impossible if the target changed or pods
     * are created without the init container.
     */
    static boolean isDue(Run run) {
        return isPossible(run) && (isToBeTakenBack(run) || wouldStandStill(run));
    }

    private static boolean isPossible(Run run) {
        return run.draft().reason() != Reason.TARGET_CHANGED
                && run.draft().reason() != Reason.POD_SLIPPED_THROUGH
                && run.isInPlace();
    }

    private static boolean isToBeTakenBack(Run run) {
        return run.status().phase() == RestorePhase.FAILED
                && run.restore().getSpec().rollback() != Rollback.NEVER
                && run.status().members().stream().noneMatch(TurningBack::wasProved)
                && (reports(run).anyMatch(member -> member.archive() != null)
                        || run.news().stream().anyMatch(news -> mayChange(run, news)));
    }

    /**
     * Returns whether old data may be out of service although no archive was reported. A running init container can
     * move it at any moment, and joiners with old data wait for a seed that had none.
     */
    private static boolean mayChange(Run run, MemberNews news) {
        return news.pod().filter(InjectedPod::isRunning).isPresent()
                || (news.isRestored() && news.isDone() && !run.joiners().isEmpty());
    }

    /**
     * Returns whether pods with unchanged data would deadlock: the owner waits for the first to be ready, which waits
     * for the others. A rollback recreates them without the blocking probe and leaves their data alone, however the
     * restore ended.
     */
    private static boolean wouldStandStill(Run run) {
        return run.attempts() > 0
                && !run.target().deadlockedBy(run.roles().size()).isEmpty()
                && run.roles().stream()
                        .map(role -> run.pod(role.pod()))
                        .anyMatch(pod -> pod.filter(one -> one.getMetadata().getDeletionTimestamp() == null)
                                .filter(one -> !InjectedPod.bears(one, run.token()))
                                .isEmpty())
                && run.news().stream().noneMatch(MemberNews::isDone)
                && reports(run).allMatch(member -> member.archive() == null);
    }

    private static Stream<RestoredMember> reports(Run run) {
        return run.news().stream().map(news -> run.report(news));
    }

    private static boolean wasProved(RestoredMember member) {
        return member.role() != Role.JOINER && MemberState.PROVED.toString().equals(member.state());
    }
}
