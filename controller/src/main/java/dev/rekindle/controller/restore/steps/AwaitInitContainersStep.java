package dev.rekindle.controller.restore.steps;

import dev.rekindle.api.Progress;
import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.RestoredMember;
import dev.rekindle.common.ticket.OutputLine;
import dev.rekindle.common.ticket.OutputLine.NumberField;
import dev.rekindle.common.ticket.OutputLine.TextField;
import dev.rekindle.controller.kube.PodStartProblem;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.InjectedPod.InitContainerResult;
import dev.rekindle.controller.restore.state.MemberPodState;
import dev.rekindle.controller.restore.state.MemberPodState.MemberState;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStatusDraft.AftermathReports;
import dev.rekindle.controller.restore.state.RestoreStep;
import dev.rekindle.controller.restore.state.RestoreStep.StepResult;
import dev.rekindle.controller.restore.state.RestoredMemberBuilder;
import dev.rekindle.controller.status.RecordedTime;
import dev.rekindle.controller.status.StatusText;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Copies the pods' progress into the status until the init container has finished on every member that gets the
 * snapshot.
 */
public final class AwaitInitContainersStep implements RestoreStep {
    /** Time for peers to find each other before etcd crashes are blamed on the data. */
    private static final Duration SETTLE_TIME = Duration.ofMinutes(1);

    /** The minimum interval between status writes that only update progress. */
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

    private final PodLogs logs;
    private final Clock clock;

    public AwaitInitContainersStep(PodLogs logs, Clock clock) {
        this.logs = logs;
        this.clock = clock;
    }

    @Override
    public StepResult run(RestoreContext context) {
        List<MemberPodState> all = context.podStates();
        report(context, all);
        for (MemberPodState podState : all) {
            Optional<InitContainerResult> failure = podState.permanentFailure();
            if (failure.isPresent()) {
                return new StepResult.Failed(
                        failure.get().reason(),
                        podState.role().pod() + ": " + failure.get().message());
            }
        }
        List<MemberPodState> open = all.stream()
                .filter(podState -> podState.getsSnapshot() && !podState.isDone())
                .toList();
        return open.isEmpty() ? checkBoot(context, all) : waiting(open);
    }

    private void report(RestoreContext context, List<MemberPodState> all) {
        context.status()
                .members(all.stream()
                        .map(podState -> withProgress(context, podState, context.report(podState)))
                        .toList());
        context.status().progress(totalProgress(context.status().members()).orElse(null));
        all.stream()
                .flatMap(podState -> podState.result().flatMap(InitContainerResult::clusterId).stream())
                .findFirst()
                .ifPresent(cluster -> context.status()
                        .aftermath(
                                AftermathReports.withClusterId(context.status().aftermath(), cluster)));
    }

    /** Sums the progress of the members that are restoring. */
    private static Optional<Progress> totalProgress(List<RestoredMember> members) {
        List<Progress> each = members.stream()
                .flatMap(member -> Optional.ofNullable(member.progress()).stream())
                .filter(progress -> progress.bytesDone() != null && progress.bytesTotal() != null)
                .toList();
        long done = each.stream()
                .mapToLong(progress -> Optional.ofNullable(progress.bytesDone()).orElse(0L))
                .sum();
        long total = each.stream()
                .mapToLong(
                        progress -> Optional.ofNullable(progress.bytesTotal()).orElse(0L))
                .sum();
        return total == 0
                ? Optional.empty()
                : Optional.of(new Progress(
                        each.getFirst().step(),
                        done,
                        total,
                        Math.clamp(done * 100 / total, 0, 100),
                        null,
                        each.getFirst().time()));
    }

    private StepResult checkBoot(RestoreContext context, List<MemberPodState> all) {
        String container = context.target().container();
        for (MemberPodState podState : all) {
            if (podState.isCrashLooping(container) && all.stream().allMatch(this::hasSettled)) {
                Pod pod = podState.pod().orElseThrow();
                return new StepResult.Failed(
                        Reason.BOOT_FAILED,
                        podState.role().pod() + ": etcd does not start on the restored data; its last lines: "
                                + logs.lastOutput(pod, container));
            }
        }
        return new StepResult.Done();
    }

    private boolean hasSettled(MemberPodState podState) {
        return !podState.getsSnapshot()
                || podState.pod()
                        .flatMap(InjectedPod::lastTermination)
                        .map(ContainerStateTerminated::getFinishedAt)
                        .filter(text -> isBefore(text, clock.instant().minus(SETTLE_TIME)))
                        .isPresent();
    }

    private static boolean isBefore(String text, Instant time) {
        try {
            return Instant.parse(text).isBefore(time);
        } catch (DateTimeException e) {
            return false;
        }
    }

    private static StepResult waiting(List<MemberPodState> open) {
        String each = describe(open);
        Reason reason = open.stream()
                .flatMap(podState -> podState.startProblem().map(PodStartProblem::reason).stream())
                .findFirst()
                .or(() -> open.stream()
                        .flatMap(podState -> podState.result().map(InitContainerResult::reason).stream())
                        .findFirst())
                .orElse(
                        open.stream().allMatch(podState -> podState.state() == MemberState.AWAITED)
                                ? Reason.WAITING_FOR_PODS
                                : Reason.RUNNING);
        return new StepResult.Wait(reason, each);
    }

    /** Describes the state of each member for a status message. */
    public static String describe(List<MemberPodState> open) {
        return StatusText.grouped(open, podState -> podState.role().pod(), AwaitInitContainersStep::describe);
    }

    private static String describe(MemberPodState podState) {
        return podState.startProblem()
                .map(PodStartProblem::message)
                .or(() -> podState.result().map(end -> "is retrying after: " + end.message()))
                .orElseGet(() -> switch (podState.state()) {
                    case AWAITED -> "has not been created yet";
                    case INJECTED -> "is created, waiting to start";
                    case RESTORING -> "is restoring";
                    case BOOTING -> "is starting";
                    case PROVED -> "is verified";
                    case ROLLED_BACK -> "is rolled back";
                    case FAILED -> "failed";
                });
    }

    private RestoredMember withProgress(RestoreContext context, MemberPodState podState, RestoredMember member) {
        Optional<Progress> last = context.member(member.pod()).map(RestoredMember::progress);
        Optional<Pod> running = podState.pod().filter(InjectedPod::isRunning);
        if (running.isEmpty()) {
            return member;
        }
        Optional<Progress> recent = last.filter(progress -> progress.time() != null
                && new RecordedTime(progress.time())
                        .remaining(PROGRESS_INTERVAL, clock.instant())
                        .isPositive());
        return RestoredMemberBuilder.builder(member)
                .progress(recent.or(() -> logs.progress(running.get())).orElse(null))
                .build();
    }

    /** Reads the tail of container logs. Logs are only informational, so an unreadable log counts as empty. */
    public static final class PodLogs {

        private static final int LAST_LINES = 100;
        private static final int PROGRESS_LINES = 8;
        private static final int MAX_LENGTH = 2000;

        private final KubernetesClient client;
        private final Clock clock;

        public PodLogs(KubernetesClient client, Clock clock) {
            this.client = client;
            this.clock = clock;
        }

        /** Returns the last output of a terminated container as one line. */
        String lastOutput(Pod pod, String container) {
            try {
                String log = resource(pod)
                        .inContainer(container)
                        .terminated()
                        .tailingLines(LAST_LINES)
                        .getLog()
                        .transform(PodLogs::withoutInfo);
                return log.length() <= MAX_LENGTH ? log : "…" + log.substring(log.length() - MAX_LENGTH);
            } catch (KubernetesClientException e) {
                return "";
            }
        }

        /** etcd logs its whole shutdown after the error that caused it. */
        static String withoutInfo(String log) {
            List<String> problems = log.lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("{\"level\":\"info\""))
                    .toList();
            return String.join(" | ", problems.isEmpty() ? log.strip().lines().toList() : problems);
        }

        /** Returns the progress that the init container last logged. */
        Optional<Progress> progress(Pod pod) {
            try {
                String log = resource(pod)
                        .inContainer(InjectedPod.LOCALIZE)
                        .tailingLines(PROGRESS_LINES)
                        .getLog();
                return progress(log.lines().toList());
            } catch (KubernetesClientException e) {
                return Optional.empty();
            }
        }

        /** Finds the last step and byte count in these lines ({@code dev.rekindle.localize.JsonProgressPrinter}). */
        Optional<Progress> progress(List<String> lines) {
            Optional<String> step = Optional.empty();
            Optional<Long> bytes = Optional.empty();
            Optional<Long> total = Optional.empty();
            for (String line : lines) {
                OutputLine event = OutputLine.last(line);
                switch (event.text(TextField.EVENT)) {
                    case "step" -> step = Optional.of(event.text(TextField.STEP));
                    case "progress" -> {
                        bytes = Optional.of(event.number(NumberField.BYTES).orElse(0L));
                        total = event.number(NumberField.TOTAL).filter(all -> all > 0);
                    }
                    default -> {}
                }
            }
            if (step.isEmpty() && bytes.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(progress(step.orElse("STREAM"), bytes, total));
        }

        private Progress progress(String step, Optional<Long> bytes, Optional<Long> total) {
            Optional<Integer> percent = bytes.isPresent() && total.isPresent()
                    ? Optional.of(Math.clamp(bytes.get() * 100 / total.get(), 0, 100))
                    : Optional.empty();
            return new Progress(
                    step,
                    bytes.orElse(null),
                    total.orElse(null),
                    percent.orElse(null),
                    null,
                    clock.instant().truncatedTo(ChronoUnit.SECONDS));
        }

        private PodResource resource(Pod pod) {
            return client.pods()
                    .inNamespace(pod.getMetadata().getNamespace())
                    .withName(pod.getMetadata().getName());
        }
    }
}
