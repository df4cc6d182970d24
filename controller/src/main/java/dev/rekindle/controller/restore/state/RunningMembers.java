package dev.rekindle.controller.restore.state;

import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.EtcdException;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Finds the running members of a target: those that are on a ready node and respond. */
public final class RunningMembers {
    /** An etcd that starts without a quorum accepts connections but never responds. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final MemberConnector etcd;

    /** The running members, and whether a majority of all members knows a leader. */
    public record Responders(List<Pod> pods, boolean hasQuorum) {}

    private enum LeaderState {
        IS_LEADER,
        HAS_LEADER,
        NO_LEADER,
        UNREACHABLE
    }

    public RunningMembers(MemberConnector etcd) {
        this.etcd = etcd;
    }

    /** Queries all members concurrently. */
    public Responders find(RestoreContext context) throws InterruptedException {
        List<Pod> asked = context.pods().filter(RunningMembers::isOnReadyNode).toList();
        List<LeaderState> answers = query(context, asked, TIMEOUT);
        var running = new ArrayList<Pod>();
        for (int i = 0; i < asked.size(); i++) {
            if (answers.get(i) != LeaderState.UNREACHABLE) {
                running.add(asked.get(i));
            }
        }
        long withLeader = answers.stream()
                .filter(answer -> answer == LeaderState.IS_LEADER || answer == LeaderState.HAS_LEADER)
                .count();
        return new Responders(running, withLeader * 2 > context.size());
    }

    /** Returns the pod whose member says within the timeout that it is the leader. */
    public Optional<Pod> findLeader(RestoreContext context, List<Pod> pods, Duration timeout)
            throws InterruptedException {
        List<Pod> asked = pods.stream().filter(RunningMembers::isOnReadyNode).toList();
        int leader = query(context, asked, timeout).indexOf(LeaderState.IS_LEADER);
        return leader < 0 ? Optional.empty() : Optional.of(asked.get(leader));
    }

    private List<LeaderState> query(RestoreContext context, List<Pod> pods, Duration timeout)
            throws InterruptedException {
        List<Callable<LeaderState>> queries = pods.stream()
                .<Callable<LeaderState>>map(pod -> () -> query(context, pod))
                .toList();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return threads.invokeAll(queries, timeout.toMillis(), TimeUnit.MILLISECONDS).stream()
                    .map(RunningMembers::answer)
                    .toList();
        }
    }

    private static LeaderState answer(Future<LeaderState> future) {
        return switch (future.state()) {
            case SUCCESS -> future.resultNow();
            case FAILED -> throw new IllegalStateException("cannot query a member", future.exceptionNow());
            case CANCELLED, RUNNING -> LeaderState.UNREACHABLE;
        };
    }

    private LeaderState query(RestoreContext context, Pod pod) {
        try {
            var status = etcd.call(
                    context.restore(),
                    context.target(),
                    pod,
                    member -> member.maintenance().status());
            if (status.leader() == 0) {
                return LeaderState.NO_LEADER;
            }
            return status.isLeader() ? LeaderState.IS_LEADER : LeaderState.HAS_LEADER;
        } catch (EtcdException e) {
            return switch (e.kind()) {
                case UNREACHABLE, TIMEOUT, CANCELLED -> LeaderState.UNREACHABLE;
                case NO_LEADER -> LeaderState.NO_LEADER;
                // A member that rejects the controller may still serve other clients.
                default -> LeaderState.HAS_LEADER;
            };
        } catch (ProblemException e) {
            // The controller cannot connect, for example without a certificate, but the kubelet reports the member as
            // running.
            return LeaderState.HAS_LEADER;
        }
    }

    private static boolean isOnReadyNode(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() == null
                && pod.getSpec().getNodeName() != null
                && pod.getStatus() != null
                && pod.getStatus().getPodIP() != null
                && "Running".equals(pod.getStatus().getPhase())
                && !hasLostItsNode(pod);
    }

    /**
     * When a node becomes not ready, kube-controller-manager sets Ready to False on its pods and leaves ContainersReady
     * unchanged (Kubernetes pkg/controller/util/node, {@code MarkPodsNotReady}). An unmet readiness gate differs only
     * in its reason.
     */
    private static boolean hasLostItsNode(Pod pod) {
        return condition(pod, "Ready")
                        .filter(ready -> "False".equals(ready.getStatus())
                                && !Objects.equals(ready.getReason(), "ReadinessGatesNotReady"))
                        .isPresent()
                && condition(pod, "ContainersReady")
                        .filter(containers -> "True".equals(containers.getStatus()))
                        .isPresent();
    }

    private static Optional<PodCondition> condition(Pod pod, String type) {
        return Optional.ofNullable(pod.getStatus().getConditions()).orElse(List.of()).stream()
                .filter(condition -> type.equals(condition.getType()))
                .findFirst();
    }
}
