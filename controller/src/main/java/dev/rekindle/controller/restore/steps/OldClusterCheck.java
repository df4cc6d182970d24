package dev.rekindle.controller.restore.steps;

import dev.rekindle.backup.etcd.EtcdException;
import dev.rekindle.backup.etcd.MemberStatus;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Checks that the rolled-back members serve as one cluster again. The old data is unknown, so it is not compared. It is
 * enough that a majority follows one leader under a cluster ID other than the restored one.
 */
final class OldClusterCheck {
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
        QuorumState found =
                evaluate(pods.stream().map(pod -> pod.getMetadata().getName()).toList(), answers, size, restored);
        return found instanceof QuorumState.NotYet(String message) && !failures.isEmpty()
                ? new QuorumState.NotYet(message + "; " + String.join("; ", failures))
                : found;
    }

    static QuorumState evaluate(List<String> pods, List<LeaderReport> answers, int size, Optional<String> restored) {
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
                        + following.values().stream().mapToInt(List::size).max().orElse(0)
                        + " follow one leader"));
    }

    static int quorum(int size) {
        return size / 2 + 1;
    }

    private static String hex(LeaderReport answer) {
        return Long.toHexString(answer.clusterId());
    }
}
