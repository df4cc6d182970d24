package dev.rekindle.controller.restore.rollback;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.api.restore.Role;
import dev.rekindle.api.restore.Rollback;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.MemberPodState;
import dev.rekindle.controller.restore.state.MemberPodState.MemberState;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStep.StepResult;
import java.util.stream.Stream;

/** Decides whether a failed or cancelled restore is rolled back. */
public final class RollbackPolicy {
    private RollbackPolicy() {}

    /**
     * Applies the decision to a step's result, so that {@code Failed} or {@code Cancelled} is never written if a
     * rollback follows.
     */
    public static StepResult decide(RestoreContext context, StepResult result) {
        if (result instanceof StepResult.Failed(Reason reason, String message)) {
            context.draft().transition(RestorePhase.FAILED, reason, message);
            startIfDue(context);
            return new StepResult.Again();
        }
        if (context.status().phase() == RestorePhase.CANCELLED) {
            startIfDue(context);
        }
        return result;
    }

    /** Sets the phase {@code RollingBack} if a rollback is due, and returns whether it is. */
    public static boolean startIfDue(RestoreContext context) {
        if (!isDue(context)) {
            return false;
        }
        context.draft()
                .transition(
                        RestorePhase.ROLLING_BACK,
                        context.draft().reason(),
                        context.draft().message());
        return true;
    }

    /**
     * Returns whether a rollback is due. Data is not rolled back after a cancel, because the user may want to inspect
     * it, or after verification, because clients may rely on it. A rollback is impossible if the target changed or pods
     * are created without the init container.
     */
    public static boolean isDue(RestoreContext context) {
        return isPossible(context) && (needsOldDataBack(context) || wouldDeadlock(context));
    }

    private static boolean isPossible(RestoreContext context) {
        return context.draft().reason() != Reason.TARGET_CHANGED
                && context.draft().reason() != Reason.POD_SLIPPED_THROUGH
                && context.isInPlace();
    }

    private static boolean needsOldDataBack(RestoreContext context) {
        return context.status().phase() == RestorePhase.FAILED
                && context.restore().getSpec().rollback() != Rollback.NEVER
                && context.status().members().stream().noneMatch(RollbackPolicy::wasVerified)
                && (reports(context).anyMatch(member -> member.archive() != null)
                        || context.podStates().stream().anyMatch(podState -> mayChange(context, podState)));
    }

    /**
     * Returns whether old data may be out of service although no archive was reported. A running init container can
     * move it at any moment, and joiners with old data wait for a seed that had none.
     */
    private static boolean mayChange(RestoreContext context, MemberPodState podState) {
        return podState.pod().filter(InjectedPod::isRunning).isPresent()
                || (podState.getsSnapshot()
                        && podState.isDone()
                        && !context.joiners().isEmpty());
    }

    /**
     * Returns whether pods with unchanged data would deadlock: the owner waits for the first to be ready, which waits
     * for the others. A rollback recreates them without the blocking probe and leaves their data alone, however the
     * restore ended. It also has the plugin create the pods that a paused operator does not.
     */
    private static boolean wouldDeadlock(RestoreContext context) {
        return context.attempts() > 0
                && (context.needsPodCreator()
                        || !context.target()
                                .deadlockingProbes(context.roles().size())
                                .isEmpty())
                && context.roles().stream()
                        .map(role -> context.pod(role.pod()))
                        .anyMatch(pod -> pod.filter(one -> one.getMetadata().getDeletionTimestamp() == null)
                                .filter(one -> !InjectedPod.hasToken(one, context.token()))
                                .isEmpty())
                && context.podStates().stream().noneMatch(MemberPodState::isDone)
                && reports(context).allMatch(member -> member.archive() == null);
    }

    private static Stream<RestoredMember> reports(RestoreContext context) {
        return context.podStates().stream().map(podState -> context.report(podState));
    }

    private static boolean wasVerified(RestoredMember member) {
        return member.role() != Role.JOINER && MemberState.PROVED.toString().equals(member.state());
    }
}
