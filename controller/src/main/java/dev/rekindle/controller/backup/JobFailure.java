package dev.rekindle.controller.backup;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.kube.PodStartProblem;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import java.util.Optional;

/**
 * Why a Job failed, according to Kubernetes.
 *
 * @param reason {@code JobFailed}, which counts against the backup, or {@code CutOff} if the pod was evicted or deleted
 */
record JobFailure(Reason reason, String message) {
    /** The exit code of {@code -XX:+ExitOnOutOfMemoryError}, which the image sets. */
    private static final int JAVA_OOM_EXIT_CODE = 3;

    /**
     * Diagnoses a failed Job.
     *
     * @param pod empty if it was deleted; a pod that exits by itself stays as long as its Job
     * @param destination whose {@code spec.jobs} configured the pod
     */
    static JobFailure of(Job job, Optional<Pod> pod, String destination) {
        Optional<PodCondition> disrupted = pod.flatMap(JobFailure::disruption);
        if (disrupted.isPresent()) {
            return new JobFailure(
                    Reason.CUT_OFF,
                    "its pod was disrupted: " + disrupted.get().getReason()
                            + suffix(disrupted.get().getMessage()));
        }
        if (pod.flatMap(one -> PodStartProblem.terminated(one, WorkerJob.CONTAINER))
                .filter(JobFailure::isOutOfMemory)
                .isPresent()) {
            return new JobFailure(
                    Reason.JOB_FAILED,
                    "its container ran out of memory (OOMKilled); raise spec.jobs.memory of EtcdBackupDestination "
                            + destination);
        }
        Optional<JobCondition> failure = failure(job);
        boolean late = failure.filter(one -> "DeadlineExceeded".equals(one.getReason()))
                .isPresent();
        return pod.flatMap(JobFailure::podMessage)
                .map(podMessage -> new JobFailure(Reason.JOB_FAILED, podMessage))
                .orElseGet(() -> new JobFailure(
                        pod.isPresent() || late ? Reason.JOB_FAILED : Reason.CUT_OFF,
                        failure.map(JobCondition::getMessage).orElse("Kubernetes reports no cause")));
    }

    /** Prefers the pod's status, such as an eviction for disk usage, because it explains the container's. */
    private static Optional<String> podMessage(Pod pod) {
        return Optional.ofNullable(pod.getStatus())
                .filter(status -> status.getReason() != null)
                .map(status -> "its pod ended: " + status.getReason() + suffix(status.getMessage()))
                .or(() -> PodStartProblem.describeExit(pod, WorkerJob.CONTAINER));
    }

    /** Finds {@code DisruptionTarget}: preemption, a drain, a taint, a lost node or node pressure. */
    private static Optional<PodCondition> disruption(Pod pod) {
        return Optional.ofNullable(pod.getStatus())
                .flatMap(status -> status.getConditions().stream()
                        .filter(one -> "DisruptionTarget".equals(one.getType()) && "True".equals(one.getStatus()))
                        .findFirst());
    }

    private static boolean isOutOfMemory(ContainerStateTerminated end) {
        return "OOMKilled".equals(end.getReason())
                || Integer.valueOf(JAVA_OOM_EXIT_CODE).equals(end.getExitCode());
    }

    private static Optional<JobCondition> failure(Job job) {
        return Optional.ofNullable(job.getStatus())
                .flatMap(status -> status.getConditions().stream()
                        .filter(one -> "Failed".equals(one.getType()) && one.getMessage() != null)
                        .findFirst());
    }

    private static String suffix(String message) {
        return message == null || message.isBlank() ? "" : ": " + message;
    }
}
