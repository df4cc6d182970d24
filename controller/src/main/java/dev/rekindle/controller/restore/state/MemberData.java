package dev.rekindle.controller.restore.state;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.controller.restore.state.InjectedPod.InitContainerResult;
import dev.rekindle.controller.restore.state.MemberPodState.MemberState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps {@code status.members[].data} up to date: which data each member's data directory holds. */
public final class MemberData {
    static final String OLD = "Old";
    public static final String NEW = "New";
    static final String NONE = "None";

    /** An init container that ends for one of these reasons may have stopped in the middle of the swap. */
    private static final Set<Reason> UNCERTAIN = Set.of(Reason.INTERRUPTED, Reason.DISK_FAILED, Reason.INTERNAL);

    private MemberData() {}

    /** Records what the init containers did after the steps stopped following them, as after a cancel. */
    public static void addLateResults(RestoreContext context) {
        if (context.attempts() > 0) {
            context.status()
                    .members(context.podStates().stream()
                            .map(podState -> latest(context, podState))
                            .toList());
        }
    }

    private static RestoredMember latest(RestoreContext context, MemberPodState podState) {
        Optional<RestoredMember> settled = context.member(podState.role().pod())
                .filter(member -> podState.pod().isEmpty()
                        || is(member, MemberState.PROVED)
                        || is(member, MemberState.ROLLED_BACK));
        if (settled.isPresent()) {
            return settled.get();
        }
        var member = RestoredMemberBuilder.builder(context.report(podState));
        if (podState.isRolledBack(context.token())) {
            member.state(MemberState.ROLLED_BACK.toString()).memberId(null).archive(null);
        }
        return member.build();
    }

    /** Sets the field of each reported member. */
    public static void update(RestoreContext context) {
        context.status()
                .members(context.status().members().stream()
                        .map(member -> with(member, of(context, member)))
                        .toList());
    }

    /** Removes the field, because a later restore has replaced the data. */
    public static void clear(RestoreContext context) {
        context.status()
                .members(context.status().members().stream()
                        .map(member -> with(member, null))
                        .toList());
    }

    private static RestoredMember with(RestoredMember member, @Nullable String data) {
        return RestoredMemberBuilder.builder(member).data(data).build();
    }

    private static @Nullable String of(RestoreContext context, RestoredMember member) {
        if (is(member, MemberState.PROVED)) {
            return NEW;
        }
        if (is(member, MemberState.ROLLED_BACK)) {
            return ofRolledBack(context, member);
        }
        Optional<MemberPodState> injected = context.podStates().stream()
                .filter(podState -> podState.role().pod().equals(member.pod())
                        && podState.pod().isPresent())
                .findFirst();
        return injected.isPresent() ? ofInjected(context, member, injected.get()) : ofUninjected(context, member);
    }

    /** An entrypoint may replace the data after the init container, so only etcd can confirm it. */
    private static @Nullable String ofRolledBack(RestoreContext context, RestoredMember member) {
        boolean isConfirmed = Optional.ofNullable(context.status().aftermath())
                .map(AftermathReport::rolledBackRevision)
                .isPresent();
        return isConfirmed || OLD.equals(member.data()) ? OLD : null;
    }

    private static @Nullable String ofInjected(RestoreContext context, RestoredMember member, MemberPodState podState) {
        if (podState.isRolledBack(context.token())) {
            return ofRolledBack(context, member);
        }
        if (podState.hasLostArchive()) {
            return null;
        }
        if (podState.isDone()) {
            boolean hasJoined = NEW.equals(member.data())
                    || podState.pod()
                            .flatMap(pod ->
                                    InjectedPod.status(pod, context.target().container()))
                            .map(ContainerStatus::getReady)
                            .orElse(false);
            return podState.getsSnapshot() || hasJoined ? NEW : NONE;
        }
        return podState.result()
                        .map(InitContainerResult::reason)
                        .filter(UNCERTAIN::contains)
                        .isPresent()
                ? null
                : member.data();
    }

    private static @Nullable String ofUninjected(RestoreContext context, RestoredMember member) {
        Optional<RestoredMember> stored = context.restore().getStatus().members().stream()
                .filter(one -> one.pod().equals(member.pod()))
                .findFirst();
        if (stored.isEmpty()) {
            // The first report is built before the old pod is gone. An etcd that has run has data.
            boolean hasRun = context.pod(member.pod())
                    .map(Pod::getStatus)
                    .filter(status -> "Running".equals(status.getPhase()))
                    .isPresent();
            return hasRun ? OLD : null;
        }
        boolean hasLostResult = is(stored.get(), MemberState.RESTORING) && !is(member, MemberState.RESTORING);
        // A joiner may have joined before its pod went.
        return hasLostResult || NONE.equals(member.data()) ? null : member.data();
    }

    public static boolean is(RestoredMember member, MemberState state) {
        return state.toString().equals(member.state());
    }
}
