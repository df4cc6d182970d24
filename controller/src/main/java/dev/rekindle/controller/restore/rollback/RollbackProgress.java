package dev.rekindle.controller.restore.rollback;

import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.controller.restore.state.MemberConnector;
import dev.rekindle.controller.restore.state.MemberPodState;
import dev.rekindle.controller.restore.state.MemberPodState.MemberState;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoredMemberBuilder;
import dev.rekindle.controller.restore.steps.AwaitInitContainersStep;
import dev.rekindle.controller.restore.steps.RollbackInstructions;
import dev.rekindle.controller.restore.target.ObservedTarget.OwnerLayout;
import dev.rekindle.controller.restore.target.ObservedTarget.PodManagement;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.MemberStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The progress of the members in a rollback at one moment, including which pods their owner will not create.
 *
 * @param all one entry for each member of the restore
 */
public record RollbackProgress(RestoreContext context, List<MemberPodState> all) {

    static RollbackProgress of(RestoreContext context) {
        return new RollbackProgress(context, context.rollbackPodStates());
    }

    /** Builds the status entries. A remaining pod of the failed restore can still report an archive. */
    List<RestoredMember> reports() {
        return all.stream().map(this::report).toList();
    }

    private RestoredMember report(MemberPodState podState) {
        String pod = podState.role().pod();
        MemberPodState latest = podState.pod().isPresent()
                ? podState
                : MemberPodState.of(podState.role(), context.pod(pod), context.token());
        var member = RestoredMemberBuilder.builder(context.report(latest));
        if (podState.isDone()) {
            member.state(MemberState.ROLLED_BACK.toString()).memberId(null).archive(null);
        }
        if (!needsNoHelp(podState)) {
            member.message("its old data is " + RollbackInstructions.location(context, pod));
        }
        return member.build();
    }

    /** Returns the pods whose old data is back in place. */
    List<Pod> rolledBack() {
        return all.stream()
                .filter(MemberPodState::isDone)
                .flatMap(podState -> podState.pod().stream())
                .toList();
    }

    boolean canFormQuorum() {
        return rolledBack().size() >= OldClusterCheck.quorum(context.size());
    }

    /** Returns the members that are not rolled back yet but need no help. */
    List<MemberPodState> pending() {
        return all.stream()
                .filter(this::needsNoHelp)
                .filter(podState ->
                        !podState.isDone() && podState.permanentFailure().isEmpty())
                .toList();
    }

    /** Returns the missing pods that their owner will not create in the current state. */
    List<String> missing() {
        return all.stream()
                .filter(podState -> !needsNoHelp(podState))
                .map(podState -> podState.role().pod())
                .toList();
    }

    private boolean needsNoHelp(MemberPodState podState) {
        return podState.pod().isPresent()
                || (context.target().layout() == OwnerLayout.OPERATOR_BARE_PODS
                        ? operatorCreates(podState)
                        : context.target().management() == PodManagement.PARALLEL
                                || all.stream()
                                        .takeWhile(before -> !before.equals(podState))
                                        .noneMatch(before ->
                                                before.permanentFailure().isPresent()));
    }

    /**
     * The operator creates the first pod if there is none, and the others only with a quorum. Of those, only members
     * with an archive need a rollback.
     */
    private boolean operatorCreates(MemberPodState podState) {
        return all.stream().noneMatch(other -> other.pod().isPresent())
                ? podState.equals(all.getFirst())
                : canFormQuorum() && isArchived(podState);
    }

    private boolean isArchived(MemberPodState podState) {
        return context.member(podState.role().pod())
                .map(RestoredMember::archive)
                .isPresent();
    }

    /** Describes the members whose rollback failed permanently. */
    String describeFailures() {
        List<String> refusals = all.stream()
                .flatMap(podState -> podState.permanentFailure().stream()
                        .map(end -> podState.role().pod()
                                + (podState.hasLostArchive() ? ": " : " refused: ")
                                + end.message()))
                .toList();
        return refusals.isEmpty() ? "" : "; " + StatusText.grouped(refusals);
    }

    /**
     * Describes the members still pending at the rollback's deadline. An existing pod continues on its own; without a
     * pod the data stays as it is.
     */
    String describePending() {
        return pending().stream()
                .map(podState -> "; " + AwaitInitContainersStep.describe(List.of(podState))
                        + (podState.pod().isPresent()
                                ? ""
                                : ", and its old data is "
                                        + RollbackInstructions.location(
                                                context, podState.role().pod())))
                .collect(Collectors.joining());
    }

    /** Explains how the user can reach a quorum. Empty if nothing helps or nothing is needed. */
    String instructions() {
        if (pending().stream().anyMatch(podState -> podState.pod().isEmpty() && isArchived(podState))) {
            return "; " + RollbackInstructions.moveBack(context.target().layout());
        }
        List<String> missing = missing();
        List<String> existing = all.stream()
                .filter(podState -> podState.pod().isPresent())
                .map(podState -> podState.role().pod())
                .toList();
        if (missing.isEmpty()
                || existing.isEmpty()
                || rolledBack().size() + missing.size() < OldClusterCheck.quorum(context.size())) {
            return "";
        }
        return (context.target().layout() == OwnerLayout.OPERATOR_BARE_PODS
                        ? "; its operator creates no other pod without a quorum"
                        : "; its owner creates a pod only when all earlier pods are ready")
                + ". Last reported location of the other members' old data: "
                + RollbackInstructions.locations(context, missing)
                + ". To bring it back, run: " + RollbackInstructions.command(context, existing.getFirst(), missing);
    }

    /**
     * Checks that the rolled-back members serve as one cluster again. A majority must follow one leader
     * under a cluster ID other than the restored one. {@link OldRevisionCheck} then looks at the data.
     */
    static final class OldClusterCheck {
        private final MemberConnector etcd;

        /** A member's status; {@code leader} is 0 if it knows none. */
        record LeaderReport(String pod, long clusterId, long leader) {}

        sealed interface QuorumState {
            /** A majority follows one leader; {@code silent} names the pods that do not. */
            record Serving(String clusterId, List<String> silent) implements QuorumState {}

            /** There is no quorum yet. */
            record NotYet(String message) implements QuorumState {}
        }

        OldClusterCheck(MemberConnector etcd) {
            this.etcd = etcd;
        }

        /**
         * Queries each pod.
         *
         * @param size the size of the whole cluster
         * @param restored the restored cluster's ID in hex, if known
         */
        QuorumState check(RestoreContext context, List<Pod> pods, int size, Optional<String> restored)
                throws ProblemException {
            var answers = new ArrayList<LeaderReport>();
            var failures = new ArrayList<String>();
            for (Pod pod : pods) {
                String name = pod.getMetadata().getName();
                if (pod.getStatus() == null || pod.getStatus().getPodIP() == null) {
                    failures.add(name + " has no address yet");
                    continue;
                }
                try {
                    MemberStatus status = etcd.call(
                            context.restore(),
                            context.target(),
                            pod,
                            connection -> connection.maintenance().status());
                    answers.add(new LeaderReport(name, status.clusterId(), status.leader()));
                } catch (EtcdException e) {
                    failures.add(name + ": " + e.getMessage());
                }
            }
            QuorumState found = evaluate(
                    pods.stream().map(pod -> pod.getMetadata().getName()).toList(), answers, size, restored);
            return found instanceof QuorumState.NotYet(String message) && !failures.isEmpty()
                    ? new QuorumState.NotYet(message + "; " + StatusText.grouped(failures))
                    : found;
        }

        static QuorumState evaluate(
                List<String> pods, List<LeaderReport> answers, int size, Optional<String> restored) {
            Map<List<Long>, List<LeaderReport>> following = answers.stream()
                    .filter(answer -> answer.leader() != 0)
                    .filter(answer -> !Optional.of(hex(answer)).equals(restored))
                    .collect(Collectors.groupingBy(answer -> List.of(answer.clusterId(), answer.leader())));
            return following.values().stream()
                    .filter(group -> group.size() >= quorum(size))
                    .findFirst()
                    .<QuorumState>map(group -> new QuorumState.Serving(
                            hex(group.getFirst()),
                            pods.stream()
                                    .filter(pod -> group.stream()
                                            .noneMatch(answer -> answer.pod().equals(pod)))
                                    .toList()))
                    .orElseGet(() -> new QuorumState.NotYet("the old cluster has no quorum of " + quorum(size) + " of "
                            + size
                            + " yet: " + answers.size() + " answer, and "
                            + following.values().stream()
                                    .mapToInt(List::size)
                                    .max()
                                    .orElse(0)
                            + " follow one leader"));
        }

        static int quorum(int size) {
            return size / 2 + 1;
        }

        private static String hex(LeaderReport answer) {
            return Long.toHexString(answer.clusterId());
        }
    }
}
