package dev.rekindle.controller.restore.run;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the spec and status of the restore init container from a pod. */
final class InjectedPod {
    /** The name of the init container. */
    static final String LOCALIZE = "restore-localize";

    private static final String WAY_BACK = "--role=Rollback";

    private InjectedPod() {}

    /** Returns whether the pod has the init container of the restore with this token. */
    static boolean bears(Pod pod, String token) {
        return localize(pod)
                .filter(container -> container.getArgs().contains("--token=" + token))
                .isPresent();
    }

    /** Returns whether the pod has this restore's init container in the rollback role. */
    static boolean isForWayBack(Pod pod, String token) {
        return bears(pod, token)
                && localize(pod)
                        .filter(container -> container.getArgs().contains(WAY_BACK))
                        .isPresent();
    }

    /** Returns the init container's status, once the kubelet reports one. */
    static Optional<ContainerStatus> status(Pod pod) {
        return statuses(pod.getStatus() == null ? null : pod.getStatus().getInitContainerStatuses(), LOCALIZE);
    }

    /** Returns a regular container's status, once the kubelet reports one. */
    static Optional<ContainerStatus> status(Pod pod, String container) {
        return statuses(pod.getStatus() == null ? null : pod.getStatus().getContainerStatuses(), container);
    }

    static Optional<ContainerStateTerminated> lastEnd(Pod pod) {
        return status(pod)
                .flatMap(status -> Optional.ofNullable(status.getState())
                        .map(ContainerState::getTerminated)
                        .or(() -> Optional.ofNullable(status.getLastState()).map(ContainerState::getTerminated)));
    }

    static boolean isRunning(Pod pod) {
        return status(pod)
                .map(ContainerStatus::getState)
                .map(ContainerState::getRunning)
                .isPresent();
    }

    /** Returns whether the init container exited with 0. */
    static boolean isDone(Pod pod) {
        return status(pod)
                .map(ContainerStatus::getState)
                .map(ContainerState::getTerminated)
                .filter(end -> end.getExitCode() == 0)
                .isPresent();
    }

    private static Optional<Container> localize(Pod pod) {
        return Optional.ofNullable(pod.getSpec().getInitContainers()).orElse(List.of()).stream()
                .filter(container -> LOCALIZE.equals(container.getName()))
                .findFirst();
    }

    private static Optional<ContainerStatus> statuses(@Nullable List<ContainerStatus> all, String name) {
        return Optional.ofNullable(all).orElse(List.of()).stream()
                .filter(status -> name.equals(status.getName()))
                .findFirst();
    }
}
