package dev.rekindle.controller.backup;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.kube.PodTrouble;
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
record JobEnd(Reason reason, String message) {
    /** The exit code of {@code -XX:+ExitOnOutOfMemoryError}, which the image sets. */
    private static final int JAVA_WITHOUT_MEMORY = 3;

    /**
     * Diagnoses a failed Job.
     *
     * @param pod empty if it was deleted; a pod that exits by itself stays as long as its Job
     * @param destination whose {@code spec.jobs} configured the pod
     */
    static JobEnd of(Job job, Optional<Pod> pod, String destination) {
        Optional<PodCondition> disrupted = pod.flatMap(JobEnd::disruption);
        if (disrupted.isPresent()) {
            return new JobEnd(
                    Reason.CUT_OFF,
                    "its pod was disrupted: " + disrupted.get().getReason()
                            + said(disrupted.get().getMessage()));
        }
        if (pod.flatMap(one -> PodTrouble.terminated(one, BackupJob.CONTAINER))
                .filter(JobEnd::isForWantOfMemory)
                .isPresent()) {
            return new JobEnd(
                    Reason.JOB_FAILED,
                    "its container ran out of memory (OOMKilled); raise spec.jobs.memory of EtcdBackupDestination "
                            + destination);
        }
        Optional<JobCondition> failure = failure(job);
        boolean late = failure.filter(one -> "DeadlineExceeded".equals(one.getReason()))
                .isPresent();
        return pod.flatMap(JobEnd::told)
                .map(told -> new JobEnd(Reason.JOB_FAILED, told))
                .orElseGet(() -> new JobEnd(
                        pod.isPresent() || late ? Reason.JOB_FAILED : Reason.CUT_OFF,
                        failure.map(JobCondition::getMessage).orElse("Kubernetes reports no cause")));
    }

    /** Prefers the pod's status, such as an eviction for disk usage, because it explains the container's. */
    private static Optional<String> told(Pod pod) {
        return Optional.ofNullable(pod.getStatus())
                .filter(status -> status.getReason() != null)
                .map(status -> "its pod ended: " + status.getReason() + said(status.getMessage()))
                .or(() -> PodTrouble.end(pod, BackupJob.CONTAINER));
    }

    /** Finds {@code DisruptionTarget}: preemption, a drain, a taint, a lost node or node pressure. */
    private static Optional<PodCondition> disruption(Pod pod) {
        return Optional.ofNullable(pod.getStatus())
                .flatMap(status -> status.getConditions().stream()
                        .filter(one -> "DisruptionTarget".equals(one.getType()) && "True".equals(one.getStatus()))
                        .findFirst());
    }

    private static boolean isForWantOfMemory(ContainerStateTerminated end) {
        return "OOMKilled".equals(end.getReason())
                || Integer.valueOf(JAVA_WITHOUT_MEMORY).equals(end.getExitCode());
    }

    private static Optional<JobCondition> failure(Job job) {
        return Optional.ofNullable(job.getStatus())
                .flatMap(status -> status.getConditions().stream()
                        .filter(one -> "Failed".equals(one.getType()) && one.getMessage() != null)
                        .findFirst());
    }

    private static String said(String message) {
        return message == null || message.isBlank() ? "" : ": " + message;
    }
}
