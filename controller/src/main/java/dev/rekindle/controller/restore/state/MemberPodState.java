package dev.rekindle.controller.restore.state;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.api.restore.Role;
import dev.rekindle.common.ticket.OutputLine.TextField;
import dev.rekindle.controller.kube.PodOwners;
import dev.rekindle.controller.kube.PodStartProblem;
import dev.rekindle.controller.restore.state.InjectedPod.InitContainerResult;
import dev.rekindle.controller.status.StatusText;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The current state of one member's pod.
 *
 * @param pod empty if the pod is missing or not injected
 * @param result the init container's last result, if any
 * @param startProblem what prevents the pod from starting
 */
public record MemberPodState(
        PodRole role,
        Optional<Pod> pod,
        MemberState state,
        Optional<InitContainerResult> result,
        Optional<PodStartProblem> startProblem) {
    /** After this many restarts the data counts as unbootable. Peer names that do not resolve yet cause one or two. */
    private static final int MAX_RESTARTS = 3;

    private static final String LOST = "the old data is gone";

    public static MemberPodState of(PodRole role, Optional<Pod> found, String token) {
        Optional<Pod> pod = found.filter(one -> InjectedPod.hasToken(one, token));
        Optional<InitContainerResult> result =
                pod.flatMap(InjectedPod::lastTermination).map(InitContainerResult::of);
        return new MemberPodState(
                role,
                pod,
                pod.map(MemberPodState::state).orElse(MemberState.AWAITED),
                result,
                pod.flatMap(one -> PodStartProblem.of(one, InjectedPod.LOCALIZE)));
    }

    /**
     * Fails a rollback that finds no archive although the restore has reported one. The init container alone cannot tell that from a volume
     * that the restore never changed.
     */
    MemberPodState given(Optional<String> archive, String token) {
        boolean isLost = archive.isPresent()
                && pod.filter(one -> InjectedPod.isRollbackPod(one, token))
                        .map(InjectedPod::lastLine)
                        .filter(line -> (line.text(TextField.REASON).equals(Reason.ALREADY_DONE.toString())
                                        && line.text(TextField.ASIDE).isEmpty())
                                || line.text(TextField.FOUND).equals("no archive of this restore"))
                        .isPresent();
        if (!isLost) {
            return this;
        }
        String message = LOST + ": " + archive.get()
                + " no longer exists; an entrypoint may have cleared it, or the volume was replaced";
        var lost = new InitContainerResult(
                -1, Reason.TARGET_CHANGED, message, Optional.empty(), Optional.empty(), archive, OptionalLong.empty());
        return new MemberPodState(role, pod, MemberState.FAILED, Optional.of(lost), Optional.empty());
    }

    public boolean hasLostArchive() {
        return permanentFailure().filter(end -> end.message().startsWith(LOST)).isPresent();
    }

    private static MemberState state(Pod pod) {
        if (InjectedPod.isDone(pod)) {
            return MemberState.BOOTING;
        }
        Optional<InitContainerResult> result = InjectedPod.lastTermination(pod).map(InitContainerResult::of);
        // A ReplicaSet starts the new pod while the old etcd still stops.
        boolean mayOverlap = pod.getMetadata().getLabels().containsKey(PodOwners.TEMPLATE_HASH);
        if (result.filter(end -> end.isPermanentFailure() && !(mayOverlap && end.reason() == Reason.TARGET_IN_USE))
                .isPresent()) {
            return MemberState.FAILED;
        }
        return result.isPresent() || InjectedPod.isRunning(pod) ? MemberState.RESTORING : MemberState.INJECTED;
    }

    /** Returns whether this member gets the snapshot, as opposed to joining empty. */
    public boolean getsSnapshot() {
        return role.role() != Role.JOINER;
    }

    /** Returns whether the init container succeeded. */
    public boolean isDone() {
        return state == MemberState.BOOTING;
    }

    /** Returns whether the init container of the rollback succeeded. */
    public boolean isRolledBack(String token) {
        return isDone()
                && pod.filter(one -> InjectedPod.isRollbackPod(one, token)).isPresent();
    }

    /** Returns the init container's result if it failed permanently. */
    public Optional<InitContainerResult> permanentFailure() {
        return state == MemberState.FAILED ? result : Optional.empty();
    }

    /**
     * Returns whether etcd keeps crashing on restored data. Never true for a joiner, which may have to wait for others.
     */
    public boolean isCrashLooping(String container) {
        return isDone()
                && getsSnapshot()
                && pod.flatMap(one -> InjectedPod.status(one, container))
                        .map(ContainerStatus::getRestartCount)
                        .filter(count -> count >= MAX_RESTARTS)
                        .isPresent();
    }

    /** Builds the status entry. Keeps the member ID and archive from an earlier run if this run reports none. */
    public RestoredMember report(Optional<RestoredMember> before) {
        Optional<String> reason = startProblem
                .map(PodStartProblem::reason)
                .or(() -> result.map(InitContainerResult::reason))
                .map(Reason::toString);
        Optional<String> message = startProblem
                .map(PodStartProblem::message)
                .or(() -> result.map(InitContainerResult::message))
                .map(StatusText::truncate);
        Optional<String> memberId =
                result.flatMap(InitContainerResult::memberId).or(() -> before.map(RestoredMember::memberId));
        Optional<String> archive =
                result.flatMap(InitContainerResult::archive).or(() -> before.map(RestoredMember::archive));
        return RestoredMemberBuilder.builder()
                .pod(role.pod())
                .role(role.role())
                .state(state.toString())
                .reason(reason.orElse(null))
                .message(message.orElse(null))
                .memberId(memberId.orElse(null))
                .archive(archive.orElse(null))
                .data(before.map(RestoredMember::data).orElse(null))
                .build();
    }

    /** The values of {@code status.members[].state}. */
    public enum MemberState {
        /** No injected pod exists. */
        AWAITED("Awaited"),
        /** The pod exists, but the init container has not started. */
        INJECTED("Injected"),
        /** The init container is running or will be retried. */
        RESTORING("Restoring"),
        /** The init container succeeded and etcd is starting. */
        BOOTING("Booting"),
        /** The running member passed verification. */
        PROVED("Proved"),
        /** The old data is back in place. */
        ROLLED_BACK("RolledBack"),
        /** The restore or rollback of this member failed permanently. */
        FAILED("Failed");

        private final String text;

        MemberState(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
