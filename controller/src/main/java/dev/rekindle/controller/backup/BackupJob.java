package dev.rekindle.controller.backup;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.JobSettings;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.api.schema.SizeText;
import dev.rekindle.controller.backup.BackupStatuses.BackupId;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.PodStartProblem;
import dev.rekindle.controller.kube.RestrictedPod;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The desired Job for one attempt. The pod does the controller's work, so it has the controller's service account and
 * settings, and runs in the install namespace, which holds the credentials of destinations.
 *
 * @param attempt counted from 1
 */
record BackupJob(EtcdBackup backup, int attempt, Install install, Map<String, String> environment) {
    static final String LABEL = "rekindle.dev/backup-uid";
    static final String NAMESPACE_LABEL = "rekindle.dev/backup-namespace";
    static final String APP = "rekindle-backup";
    static final String CONTAINER = "backup";

    /** Keeps autoscalers from evicting the pod, since the backup would have to start over. */
    private static final Map<String, String> NO_EVICTION =
            Map.of("cluster-autoscaler.kubernetes.io/safe-to-evict", "false", "karpenter.sh/do-not-disrupt", "true");

    /** The pod exits at its deadline. Kubernetes kills it this much later if it does not. */
    private static final Duration GRACE = Duration.ofMinutes(2);

    private static final int UID_DIGITS = 13;

    BackupJob {
        environment = new TreeMap<>(environment);
    }

    /** Derives the name from backup and attempt, so that no Job is created twice. */
    String name() {
        return "backup-" + backup.getMetadata().getUid().substring(0, UID_DIGITS) + "-" + attempt;
    }

    Map<String, String> labels() {
        return Map.of("app.kubernetes.io/name", APP, LABEL, backup.getMetadata().getUid());
    }

    /**
     * Builds the Job.
     *
     * @param left the time until the backup's deadline
     */
    Job build(JobSettings settings, String image, Duration left) {
        return new JobBuilder()
                .withNewMetadata()
                .withName(name())
                .withNamespace(install.namespace())
                .withLabels(labels())
                .addToLabels(NAMESPACE_LABEL, backup.getMetadata().getNamespace())
                .addToAnnotations(
                        "rekindle.dev/backup",
                        backup.getMetadata().getNamespace() + "/"
                                + backup.getMetadata().getName())
                .endMetadata()
                .withNewSpec()
                .withBackoffLimit(0)
                .withActiveDeadlineSeconds(left.plus(GRACE).toSeconds())
                .withTtlSecondsAfterFinished(Math.toIntExact(
                        DurationText.parse(settings.ttlAfterFinished()).toSeconds()))
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(labels())
                .withAnnotations(NO_EVICTION)
                .endMetadata()
                .withNewSpec()
                .withRestartPolicy("Never")
                .withServiceAccountName("rekindle-controller")
                .withImagePullSecrets(install.pods().pullSecrets())
                .withEnableServiceLinks(false)
                .withPriorityClassName(settings.priorityClassName())
                .withNodeSelector(
                        RestrictedPod.nodeSelector(Objects.requireNonNullElse(settings.nodeSelector(), Map.of())))
                .withTolerations(RestrictedPod.tolerations(settings.tolerations()))
                .withSecurityContext(RestrictedPod.pod())
                .withTerminationGracePeriodSeconds(30L)
                .addNewContainer()
                .withName(CONTAINER)
                .withImage(image)
                .withImagePullPolicy("IfNotPresent")
                .withArgs(BackupProcess.ARGUMENT)
                .withEnv(variables())
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withNewResources()
                .withRequests(Map.of("cpu", new Quantity(settings.cpu()), "memory", memory(settings)))
                .withLimits(Map.of("memory", memory(settings)))
                .endResources()
                .withSecurityContext(RestrictedPod.container())
                .addNewVolumeMount()
                .withName("tmp")
                .withMountPath("/tmp")
                .endVolumeMount()
                .endContainer()
                .addNewVolume()
                .withName("tmp")
                .withNewEmptyDir()
                .withMedium("Memory")
                .withSizeLimit(new Quantity("16Mi"))
                .endEmptyDir()
                .endVolume()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    private static Quantity memory(JobSettings settings) {
        return new Quantity(String.valueOf(SizeText.parse(settings.memory())));
    }

    /** Returns the controller's settings and the identity of the backup. */
    private List<EnvVar> variables() {
        var variables = new TreeMap<>(environment);
        variables.putAll(BackupProcess.environment(BackupId.of(backup)));
        return variables.entrySet().stream()
                .map(one -> new EnvVarBuilder()
                        .withName(one.getKey())
                        .withValue(one.getValue())
                        .build())
                .toList();
    }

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
            if (pod.flatMap(one -> PodStartProblem.terminated(one, BackupJob.CONTAINER))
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
                    .or(() -> PodStartProblem.describeExit(pod, BackupJob.CONTAINER));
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
}
