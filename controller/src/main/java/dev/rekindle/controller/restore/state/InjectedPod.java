package dev.rekindle.controller.restore.state;

import dev.rekindle.api.Reason;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.ticket.OutputLine;
import dev.rekindle.common.ticket.OutputLine.NumberField;
import dev.rekindle.common.ticket.OutputLine.TextField;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the spec and status of the restore init container from a pod. */
public final class InjectedPod {
    /** The name of the init container. */
    public static final String LOCALIZE = "restore-localize";

    private static final String ROLLBACK_ARGUMENT = "--role=Rollback";

    private InjectedPod() {}

    /** Returns whether the pod has the init container of the restore with this token. */
    public static boolean hasToken(Pod pod, String token) {
        return hasArguments(pod, List.of("--token=" + token));
    }

    public static boolean hasArguments(Pod pod, List<String> arguments) {
        return localize(pod)
                .filter(container -> container.getArgs().containsAll(arguments))
                .isPresent();
    }

    /** Returns whether the pod has this restore's init container in the rollback role. */
    public static boolean isRollbackPod(Pod pod, String token) {
        return hasArguments(pod, List.of("--token=" + token, ROLLBACK_ARGUMENT));
    }

    /** Returns whether the init container of another restore has replaced the pod's data. */
    public static boolean isRestoredByAnother(Pod pod, String token) {
        return isDone(pod)
                && !hasToken(pod, token)
                && localize(pod)
                        .filter(container -> !container.getArgs().contains(ROLLBACK_ARGUMENT))
                        .isPresent();
    }

    /** Returns the init container's status, once the kubelet reports one. */
    public static Optional<ContainerStatus> status(Pod pod) {
        return statuses(pod.getStatus() == null ? null : pod.getStatus().getInitContainerStatuses(), LOCALIZE);
    }

    /** Returns a regular container's status, once the kubelet reports one. */
    public static Optional<ContainerStatus> status(Pod pod, String container) {
        return statuses(pod.getStatus() == null ? null : pod.getStatus().getContainerStatuses(), container);
    }

    public static Optional<ContainerStateTerminated> lastTermination(Pod pod) {
        return status(pod)
                .flatMap(status -> Optional.ofNullable(status.getState())
                        .map(ContainerState::getTerminated)
                        .or(() -> Optional.ofNullable(status.getLastState()).map(ContainerState::getTerminated)));
    }

    /** Returns the init container's last result, which may be empty. */
    public static OutputLine lastLine(Pod pod) {
        return OutputLine.last(
                lastTermination(pod).map(ContainerStateTerminated::getMessage).orElse(""));
    }

    public static boolean isRunning(Pod pod) {
        return status(pod)
                .map(ContainerStatus::getState)
                .map(ContainerState::getRunning)
                .isPresent();
    }

    /** Returns whether the init container exited with 0. */
    public static boolean isDone(Pod pod) {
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

    /**
     * The init container's termination message. A tenant's
     * pod writes it, so it is displayed, but only the exit code decides what happens next.
     *
     * @param reason derived from the exit code if the message has no known reason
     * @param memberId hex, like {@code clusterId}; present if this run restored the member
     * @param archive where the old data is stored now
     */
    public record InitContainerResult(
            int exitCode,
            Reason reason,
            String message,
            Optional<String> memberId,
            Optional<String> clusterId,
            Optional<String> archive,
            OptionalLong elapsedMillis) {

        private static final int MAX_MESSAGE_LENGTH = 1500;

        /** Parses the termination message, and falls back to the exit code if it is unreadable. */
        public static InitContainerResult of(ContainerStateTerminated end) {
            OutputLine line =
                    OutputLine.last(Optional.ofNullable(end.getMessage()).orElse(""));
            int exitCode = Optional.ofNullable(end.getExitCode()).orElse(-1);
            return new InitContainerResult(
                    exitCode,
                    Reason.of(line.text(TextField.REASON)).orElse(exitCode == 0 ? Reason.RESTORED : Reason.INTERRUPTED),
                    line.isEmpty()
                            ? "it exited with " + exitCode + " ("
                                    + Optional.ofNullable(end.getReason()).orElse("no reason") + ") and left no message"
                            : shortened(line),
                    text(line, TextField.MEMBER_ID),
                    text(line, TextField.CLUSTER_ID),
                    text(line, TextField.ARCHIVED),
                    line.number(NumberField.ELAPSED_MS).map(OptionalLong::of).orElse(OptionalLong.empty()));
        }

        /**
         * Returns whether a retry cannot help: the snapshot is bad, the target is unsuitable, or the request is invalid.
         */
        boolean isPermanentFailure() {
            return Stream.of(ExitCode.SNAPSHOT, ExitCode.TARGET, ExitCode.USAGE)
                    .anyMatch(code -> code.status() == exitCode);
        }

        /** Puts the compared values between the cause and the next step, unless the message has them. */
        private static String shortened(OutputLine line) {
            String message = line.text(TextField.MESSAGE);
            List<TextField> names = List.of(TextField.EXPECTED, TextField.FOUND);
            boolean hasValues = names.stream()
                    .flatMap(name -> text(line, name).stream())
                    .allMatch(value -> Pattern.compile("(?<![^ ])" + Pattern.quote(value) + "(?![^ ,;])")
                            .matcher(message)
                            .find());
            String values = hasValues
                    ? ""
                    : names.stream()
                            .flatMap(name -> text(line, name)
                                    .map(value -> "; " + name.name().toLowerCase(Locale.ROOT) + " " + value)
                                    .stream())
                            .collect(Collectors.joining());
            int cause = message.contains("; ") ? message.indexOf("; ") : message.length();
            String text = message.substring(0, cause) + values + message.substring(cause);
            return text.length() <= MAX_MESSAGE_LENGTH ? text : text.substring(0, MAX_MESSAGE_LENGTH) + "…";
        }

        private static Optional<String> text(OutputLine line, TextField name) {
            return Optional.of(line.text(name)).filter(value -> !value.isEmpty());
        }
    }
}
