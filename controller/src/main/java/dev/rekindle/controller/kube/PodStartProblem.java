package dev.rekindle.controller.kube;

import dev.rekindle.api.Reason;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The reason why a pod does not start.
 *
 * @param message a user-facing message that quotes Kubernetes
 */
public record PodStartProblem(Reason reason, String message) {
    private static final Set<String> IMAGE =
            Set.of("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull", "ImageInspectError");
    private static final Set<String> CONFIGURATION = Set.of("CreateContainerConfigError", "CreateContainerError");

    /**
     * Returns the first problem in the pod's status, if any.
     *
     * @param restarting a container whose crash loop is ignored because its exits are reported elsewhere; it need not
     *     exist
     */
    public static Optional<PodStartProblem> of(Pod pod, String restarting) {
        if (pod.getStatus() == null) {
            return Optional.empty();
        }
        return unscheduled(pod).or(() -> waiting(pod, restarting));
    }

    /** Describes the latest exit of a container with its termination message, if it ever exited. */
    public static Optional<String> describeExit(Pod pod, String container) {
        return terminated(pod, container)
                .map(describeExit -> "it exited with code " + describeExit.getExitCode()
                        + Stream.of(describeExit.getMessage(), describeExit.getReason())
                                .filter(text -> text != null && !text.isBlank())
                                .findFirst()
                                .map(text -> ": " + text.strip())
                                .orElse(""));
    }

    /** Returns the latest terminated state of a container. */
    public static Optional<ContainerStateTerminated> terminated(Pod pod, String container) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> Stream.ofNullable(status.getContainerStatuses()))
                .flatMap(List::stream)
                .filter(status -> container.equals(status.getName()))
                .flatMap(status ->
                        Stream.of(Optional.ofNullable(status.getState()), Optional.ofNullable(status.getLastState())))
                .flatMap(Optional::stream)
                .flatMap(state -> Stream.ofNullable(state.getTerminated()))
                .findFirst();
    }

    private static Optional<PodStartProblem> unscheduled(Pod pod) {
        return Optional.ofNullable(pod.getStatus().getConditions()).orElse(List.of()).stream()
                .filter(condition -> "PodScheduled".equals(condition.getType())
                        && "False".equals(condition.getStatus())
                        && "Unschedulable".equals(condition.getReason()))
                .map(PodCondition::getMessage)
                .map(message -> Optional.ofNullable(message).orElse("no reason given"))
                .map(message -> new PodStartProblem(
                        message.toLowerCase(Locale.ROOT).contains("volume")
                                ? Reason.VOLUME_NOT_BOUND
                                : Reason.POD_UNSCHEDULABLE,
                        "cannot be scheduled: " + message))
                .findFirst();
    }

    private static Optional<PodStartProblem> waiting(Pod pod, String restarting) {
        return Stream.of(
                        pod.getStatus().getInitContainerStatuses(),
                        pod.getStatus().getContainerStatuses())
                .flatMap(all -> Optional.ofNullable(all).orElse(List.of()).stream())
                .flatMap(status -> ofContainer(status, restarting).stream())
                .findFirst();
    }

    private static Optional<PodStartProblem> ofContainer(ContainerStatus status, String restarting) {
        Optional<ContainerStateWaiting> waiting =
                Optional.ofNullable(status.getState()).map(ContainerState::getWaiting);
        String why = waiting.map(ContainerStateWaiting::getReason).orElse("");
        String description = "container " + status.getName() + ": " + why
                + waiting.map(ContainerStateWaiting::getMessage)
                        .map(message -> ": " + message)
                        .orElse("");
        if (IMAGE.contains(why)) {
            return Optional.of(new PodStartProblem(Reason.IMAGE_PULL_FAILED, description));
        }
        if (CONFIGURATION.contains(why)) {
            return Optional.of(new PodStartProblem(
                    description.contains("runAsNonRoot") || description.contains("non-root")
                            ? Reason.NO_USER
                            : description.toLowerCase(Locale.ROOT).contains("secret")
                                    ? Reason.SECRET_NOT_FOUND
                                    : Reason.WAITING_FOR_PODS,
                    description));
        }
        return "CrashLoopBackOff".equals(why) && !restarting.equals(status.getName())
                ? Optional.of(new PodStartProblem(Reason.CRASH_LOOP, description))
                : Optional.empty();
    }

    /** Returns whether all containers of a pod have ended for good. A ReplicaSet keeps such pods after an eviction. */
    public static boolean hasEnded(Pod pod) {
        return pod.getStatus() != null
                && ("Failed".equals(pod.getStatus().getPhase())
                        || "Succeeded".equals(pod.getStatus().getPhase()));
    }
}
