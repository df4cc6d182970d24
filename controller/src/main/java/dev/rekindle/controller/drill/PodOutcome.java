package dev.rekindle.controller.drill;

import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.drill.DrillReason;
import dev.rekindle.api.drill.DrillResult;
import dev.rekindle.api.drill.DrillRun;
import dev.rekindle.api.drill.DrillRun.Step;
import dev.rekindle.common.ticket.OutputLine.NumberField;
import dev.rekindle.controller.kube.PodStartProblem;
import dev.rekindle.controller.restore.state.DrillRunBuilder;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.steps.MemberVerifier.ExpectedData;
import dev.rekindle.controller.restore.steps.MemberVerifier.MemberVerification.Hash;
import dev.rekindle.controller.restore.trial.TrialPod;
import dev.rekindle.controller.restore.trial.TrialState;
import dev.rekindle.controller.restore.trial.TrialStep.TrialTimeouts;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.drill.check.HashKvComparison;
import dev.rekindle.drill.check.RestoredEtcdChecks.Check;
import dev.rekindle.snapshot.HashKv;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the state of a run from its pod. Does no I/O. A tenant can write termination messages, so their figures are bounded. */
record PodOutcome(Pod pod, SnapshotReport snapshot, DrillRun run, Instant now) {
    private static final String START = "the pod and its containers start";
    private static final String RESTORE = "the snapshot is downloaded, verified and restored";
    private static final String MORE_ROOM = "; for a volume of the right size, set spec.storageClassName";
    static final int MAX_REPORTED_STEPS = 24;
    private static final long MAX_MILLIS = Duration.ofDays(1).toMillis();

    /** Returns the run with its result, or with its activity as the message. */
    DrillRun observe() {
        if (pod.isMarkedForDeletion()) {
            return inProgress(run, "its pod is being deleted, and is then created again");
        }
        Optional<CheckProcess.Report> report =
                ended(DrillPod.CHECK).map(ContainerStateTerminated::getMessage).flatMap(CheckProcess.Report::parse);
        if (report.filter(found -> found.reason() == null).isPresent()) {
            return checked(report.get());
        }
        // A check also fails if etcd is killed under it, so those causes come first.
        return byNode().or(this::byInitContainer)
                .or(this::byEtcd)
                .or(() -> report.map(this::checked))
                .orElseGet(this::byCheckContainer);
    }

    private Optional<DrillRun> byNode() {
        String message = pod.getStatus().getMessage() == null
                ? ""
                : pod.getStatus().getMessage().strip();
        return switch (requireNonNullElse(pod.getStatus().getReason(), "")) {
            case "DeadlineExceeded" -> Optional.of(timedOut(run, now));
            case "Evicted", "Terminated", "NodeShutdown", "Preempting" ->
                Optional.of(
                        message.matches("(?is).*(ephemeral|disk|emptydir).*")
                                ? fail(Reason.NO_SPACE, "the node evicted the pod: " + message + MORE_ROOM)
                                : fail(
                                        DrillReason.EVICTED,
                                        "the node evicted the pod: " + message
                                                + "; free resources, or drill at a quieter time"));
            default ->
                Stream.of(InjectedPod.LOCALIZE, DrillPod.ETCD, DrillPod.CHECK)
                        .filter(name -> ended(name)
                                .filter(end -> "OOMKilled".equals(end.getReason()))
                                .isPresent())
                        .findFirst()
                        .map(name -> fail(
                                DrillReason.OUT_OF_MEMORY,
                                "container " + name + " ran out of memory; check the node"
                                        + (name.equals(DrillPod.ETCD)
                                                ? ", and the memory limit of the source's etcd, which a real restore has too"
                                                : "")));
        };
    }

    private Optional<DrillRun> byInitContainer() {
        Pod asTrial = pod.edit()
                .editStatus()
                .withContainerStatuses(pod.getStatus().getInitContainerStatuses())
                .endStatus()
                .build();
        return switch (TrialState.of(asTrial, now, TrialTimeouts.DEFAULT)) {
            case TrialState.InProgress(String activity) -> Optional.of(active(activity));
            case TrialState.Failed(Reason reason, String cause) -> Optional.of(fail(reason, cause + advice(reason)));
            default -> Optional.empty();
        };
    }

    private static String advice(Reason reason) {
        return switch (reason) {
            case IMAGE_PULL_FAILED -> "; a drill has the pull secrets of etcd's pod, so add the registry's login there";
            case POD_UNSCHEDULABLE -> "; a drill displaces no pod, so make room on a node that etcd's pods may use";
            case VOLUME_NOT_BOUND -> "; check spec.storageClassName and the namespace's storage quota";
            case NO_SPACE -> MORE_ROOM;
            case DOWNLOAD_FAILED ->
                "; if a NetworkPolicy blocks the store, allow egress for pods with the label " + TrialPod.LABEL + "="
                        + DrillPod.APP;
            case WAITING_FOR_PODS -> "; check the namespace's events";
            default -> "";
        };
    }

    private Optional<DrillRun> byEtcd() {
        Optional<String> exit = PodStartProblem.describeExit(pod, DrillPod.ETCD);
        String cause = exit.or(() -> InjectedPod.status(pod, DrillPod.ETCD)
                        .map(ContainerStatus::getState)
                        .map(ContainerState::getWaiting)
                        .map(ContainerStateWaiting::getMessage))
                .orElse("");
        if (cause.matches("(?s).*(executable file .*not found|exec: .*no such file).*")) {
            return Optional.of(fail(
                    DrillReason.IMAGE_WITHOUT_ETCD,
                    "image " + DrillPods.image(pod)
                            + " has no program etcd on its PATH; name a pod with another image in spec.imageOfPod"));
        }
        return exit.map(text -> text.contains("no space left")
                ? fail(Reason.NO_SPACE, "etcd has no space left" + MORE_ROOM)
                : fail(
                        Reason.BOOT_FAILED,
                        "etcd does not run on the restored data; check that " + DrillPods.image(pod)
                                + " fits the backup's version: " + text));
    }

    private DrillRun byCheckContainer() {
        boolean late = ended(InjectedPod.LOCALIZE)
                .map(ContainerStateTerminated::getFinishedAt)
                .filter(time -> Instant.parse(time)
                        .plus(TrialTimeouts.DEFAULT.failing())
                        .isBefore(now))
                .isPresent();
        return PodStartProblem.describeExit(pod, DrillPod.CHECK)
                .map(text -> fail(Reason.INTERNAL, "the checks left no result; report this: " + text))
                .or(() -> PodStartProblem.of(pod, "")
                        .map(problem -> late
                                ? fail(problem.reason(), problem.message() + advice(problem.reason()))
                                : active(problem.message())))
                .orElseGet(() -> active("etcd boots and is checked"));
    }

    private DrillRun checked(CheckProcess.Report report) {
        ExpectedData expected = ExpectedData.of(pod).orElseGet(() -> ExpectedData.recorded(snapshot, 0));
        List<Step> checks = report.steps().stream()
                .limit(MAX_REPORTED_STEPS)
                .map(step -> new Step(
                        String.valueOf(step.name()),
                        step.result(),
                        bounded(requireNonNullElse(step.milliseconds(), 0L)),
                        step.message()))
                .collect(Collectors.toCollection(ArrayList::new));
        int hashStep = Check.HASH_KV.position();
        if (report.hash() != null && checks.size() > hashStep) {
            checks.set(hashStep, compared(checks.get(hashStep), report.hash(), expected));
        }
        var steps = new ArrayList<>(run.steps());
        steps.add(restoreStep());
        var result =
                DrillRunBuilder.builder(run).image(DrillPods.image(pod)).revision(Math.max(0, expected.revision()));
        if (report.writtenAt() != null) {
            long measured = Stream.concat(steps.stream(), checks.stream().limit(Check.WRITES.position() + 1L))
                    .mapToLong(step -> requireNonNullElse(step.milliseconds(), 0L))
                    .sum();
            // The node's clock may differ from the controller's.
            long recovery = Math.max(
                    measured,
                    Math.clamp(report.writtenAt(), 0, now.toEpochMilli())
                            - run.startTime().toEpochMilli());
            steps.add(run.steps().size(), new Step(START, DrillResult.PASSED, recovery - measured, null));
            result.recoveryMilliseconds(recovery);
        }
        steps.addAll(checks);
        result.steps(steps);
        Optional<Step> failure = steps.stream()
                .filter(step -> step.result() == DrillResult.FAILED)
                .findFirst();
        if (failure.isPresent()) {
            Step step = failure.get();
            String reason =
                    checks.contains(step) ? CheckProcess.reasonOf(checks.indexOf(step)) : Reason.INTERNAL.toString();
            return failed(
                    result.build(),
                    reason,
                    step.message()
                            + (reason.equals(DrillReason.CHECK_FAILED.toString())
                                    ? "; check the etcd's data, or correct spec.checks"
                                    : "; examine the backup with rekindle drill"),
                    now);
        }
        return result.result(DrillResult.PASSED)
                .message("restored revision " + expected.revision()
                        + (steps.stream().anyMatch(step -> step.result() == null) ? "; HashKV was not compared" : ""))
                .completionTime(now.truncatedTo(ChronoUnit.SECONDS))
                .build();
    }

    private static Step compared(Step step, Hash served, ExpectedData expected) {
        var comparison = HashKvComparison.of(
                expected.hashKv().map(PodOutcome::hashKv), hashKv(served), HashKvComparison.IfImpossible.SKIP);
        return new Step(
                step.name(), CheckProcess.resultOf(comparison.verdict()), step.milliseconds(), comparison.message());
    }

    private static HashKv hashKv(Hash hash) {
        return new HashKv(hash.value(), hash.revision(), hash.compactRevision());
    }

    private Step restoreStep() {
        return new Step(
                RESTORE,
                InjectedPod.isDone(pod) ? DrillResult.PASSED : DrillResult.FAILED,
                InjectedPod.lastLine(pod)
                        .number(NumberField.ELAPSED_MS)
                        .map(PodOutcome::bounded)
                        .orElse(null),
                null);
    }

    private static long bounded(long millis) {
        return Math.clamp(millis, 0, MAX_MILLIS);
    }

    private Optional<ContainerStateTerminated> ended(String container) {
        return container.equals(InjectedPod.LOCALIZE)
                ? InjectedPod.lastTermination(pod)
                : PodStartProblem.terminated(pod, container);
    }

    private DrillRun active(String activity) {
        return inProgress(run, "pod " + pod.getMetadata().getName() + ": " + activity);
    }

    private DrillRun fail(Object reason, String message) {
        var steps = new ArrayList<>(run.steps());
        steps.add(
                ended(InjectedPod.LOCALIZE).isPresent()
                        ? restoreStep()
                        : new Step(START, DrillResult.FAILED, null, null));
        if (InjectedPod.isDone(pod)) {
            steps.add(new Step(Check.BOOT.claim(), DrillResult.FAILED, null, null));
        }
        return failed(
                DrillRunBuilder.builder(run)
                        .image(DrillPods.image(pod))
                        .steps(steps)
                        .build(),
                reason,
                message,
                now);
    }

    static DrillRun inProgress(DrillRun run, String activity) {
        return DrillRunBuilder.builder(run)
                .message(StatusText.truncate(activity))
                .build();
    }

    static DrillRun timedOut(DrillRun run, Instant now) {
        return failed(
                run,
                Reason.DEADLINE_EXCEEDED,
                "the run exceeded spec.timeout; raise it, or fix what it waited for: "
                        + requireNonNullElse(run.message(), "its pod"),
                now);
    }

    static DrillRun failed(DrillRun run, Object reason, String message, Instant now) {
        return DrillRunBuilder.builder(run)
                .result(DrillResult.FAILED)
                .reason(reason.toString())
                .message(StatusText.truncate(message))
                .completionTime(now.truncatedTo(ChronoUnit.SECONDS))
                .build();
    }
}
