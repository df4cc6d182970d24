package dev.rekindle.controller.restore.run;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.api.restore.Role;
import dev.rekindle.controller.kube.PodTrouble;
import dev.rekindle.controller.restore.run.InjectedPod.LocalizeEnd;
import dev.rekindle.controller.status.Sentences;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;

/**
 * The current state of one member's pod.
 *
 * @param pod empty if the pod is missing or not injected
 * @param end the init container's last result, if any
 * @param trouble what prevents the pod from starting
 */
record MemberNews(
        PodRole role, Optional<Pod> pod, MemberState state, Optional<LocalizeEnd> end, Optional<PodTrouble> trouble) {
    /** After this many restarts the data counts as unbootable. Peer names that do not resolve yet cause one or two. */
    private static final int MOST_RESTARTS = 3;

    static MemberNews of(PodRole role, Optional<Pod> found, String token) {
        Optional<Pod> pod = found.filter(one -> InjectedPod.bears(one, token));
        Optional<LocalizeEnd> end = pod.flatMap(InjectedPod::lastEnd).map(LocalizeEnd::of);
        return new MemberNews(
                role,
                pod,
                pod.map(MemberNews::state).orElse(MemberState.AWAITED),
                end,
                pod.flatMap(one -> PodTrouble.of(one, InjectedPod.LOCALIZE)));
    }

    private static MemberState state(Pod pod) {
        if (InjectedPod.isDone(pod)) {
            return MemberState.BOOTING;
        }
        Optional<LocalizeEnd> end = InjectedPod.lastEnd(pod).map(LocalizeEnd::of);
        if (end.filter(LocalizeEnd::isFinal).isPresent()) {
            return MemberState.FAILED;
        }
        return end.isPresent() || InjectedPod.isRunning(pod) ? MemberState.RESTORING : MemberState.INJECTED;
    }

    /** Returns whether this member gets the snapshot, as opposed to joining empty. */
    boolean isRestored() {
        return role.role() != Role.JOINER;
    }

    /** Returns whether the init container succeeded. */
    boolean isDone() {
        return state == MemberState.BOOTING;
    }

    /** Returns the init container's result if it failed permanently. */
    Optional<LocalizeEnd> refusal() {
        return state == MemberState.FAILED ? end : Optional.empty();
    }

    /**
     * Returns whether etcd keeps crashing on restored data. Never true for a joiner, which may have to wait for others.
     */
    boolean doesNotBoot(String container) {
        return isDone()
                && isRestored()
                && pod.flatMap(one -> InjectedPod.status(one, container))
                        .map(ContainerStatus::getRestartCount)
                        .filter(count -> count >= MOST_RESTARTS)
                        .isPresent();
    }

    /** Builds the status entry. Keeps the member ID and archive from an earlier run if this run reports none. */
    RestoredMember report(Optional<RestoredMember> before) {
        Optional<String> reason = trouble.map(PodTrouble::reason)
                .or(() -> end.map(LocalizeEnd::reason))
                .map(Reason::toString);
        Optional<String> message = trouble.map(PodTrouble::message)
                .or(() -> end.map(LocalizeEnd::message))
                .map(Sentences::fitted);
        Optional<String> memberId = end.flatMap(LocalizeEnd::memberId).or(() -> before.map(RestoredMember::memberId));
        Optional<String> archive = end.flatMap(LocalizeEnd::archive).or(() -> before.map(RestoredMember::archive));
        return RestoredMemberBuilder.builder()
                .pod(role.pod())
                .role(role.role())
                .state(state.toString())
                .reason(reason.orElse(null))
                .message(message.orElse(null))
                .memberId(memberId.orElse(null))
                .archive(archive.orElse(null))
                .build();
    }

    /** The values of {@code status.members[].state}. */
    enum MemberState {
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
