package dev.rekindle.controller.restore.run;

import dev.rekindle.backup.etcd.EtcdException;
import dev.rekindle.controller.status.ProblemException;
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
final class RunningMembers {
    /** An etcd that starts without a quorum accepts connections but never responds. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final MemberEtcd etcd;

    /** The running members, and whether a majority of all members knows a leader. */
    record Found(List<Pod> pods, boolean hasQuorum) {}

    private enum Answer {
        LEADER,
        NO_LEADER,
        SILENCE
    }

    RunningMembers(MemberEtcd etcd) {
        this.etcd = etcd;
    }

    /** Queries all members concurrently. */
    Found look(Run context) throws InterruptedException {
        List<Pod> asked = context.pods().filter(RunningMembers::isOnReadyNode).toList();
        List<Answer> answers = ask(context, asked);
        var running = new ArrayList<Pod>();
        for (int i = 0; i < asked.size(); i++) {
            if (answers.get(i) != Answer.SILENCE) {
                running.add(asked.get(i));
            }
        }
        long led = answers.stream().filter(Answer.LEADER::equals).count();
        return new Found(running, led * 2 > context.size());
    }

    private List<Answer> ask(Run context, List<Pod> pods) throws InterruptedException {
        List<Callable<Answer>> questions = pods.stream()
                .<Callable<Answer>>map(pod -> () -> ask(context, pod))
                .toList();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return threads.invokeAll(questions, PATIENCE.toMillis(), TimeUnit.MILLISECONDS).stream()
                    .map(RunningMembers::answer)
                    .toList();
        }
    }

    private static Answer answer(Future<Answer> question) {
        return switch (question.state()) {
            case SUCCESS -> question.resultNow();
            case FAILED -> throw new IllegalStateException("cannot query a member", question.exceptionNow());
            case CANCELLED, RUNNING -> Answer.SILENCE;
        };
    }

    private Answer ask(Run context, Pod pod) {
        try {
            long leader = etcd.ask(
                    context.restore(),
                    context.target(),
                    pod,
                    member -> member.maintenance().status().leader());
            return leader == 0 ? Answer.NO_LEADER : Answer.LEADER;
        } catch (EtcdException e) {
            return switch (e.kind()) {
                case UNREACHABLE, TIMEOUT, CANCELLED -> Answer.SILENCE;
                case NO_LEADER -> Answer.NO_LEADER;
                // A member that rejects the controller may still serve other clients.
                default -> Answer.LEADER;
            };
        } catch (ProblemException e) {
            // The controller cannot connect, for example without a certificate, but the kubelet reports the member as
            // running.
            return Answer.LEADER;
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
