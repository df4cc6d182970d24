package dev.rekindle.controller.backup;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.JobSettings;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.api.schema.SizeText;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.RestrictedPod;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The Job of one attempt, as it should be. Pure. Its pod has the controller's account and settings, since it does what the controller would do, in the
 * namespace of the install, where the credentials of destinations are.
 *
 * @param attempt the number of the attempt that it is for, from 1 on
 */
record BackupJob(EtcdBackup backup, int attempt, Install install, Map<String, String> environment) {
    static final String LABEL = "rekindle.dev/backup-uid";
    static final String NAMESPACE_LABEL = "rekindle.dev/backup-namespace";
    static final String APP = "rekindle-backup";
    static final String CONTAINER = "backup";

    /** For what empties nodes to save them: a backup that is moved begins anew. */
    private static final Map<String, String> STAYS =
            Map.of("cluster-autoscaler.kubernetes.io/safe-to-evict", "false", "karpenter.sh/do-not-disrupt", "true");

    /** The pod ends by itself when the time is up; this is for one that does not. */
    private static final Duration GRACE = Duration.ofMinutes(2);

    private static final int UID_DIGITS = 13;

    BackupJob {
        environment = new TreeMap<>(environment);
    }

    /** Follows from the backup and the attempt, so that none is made twice. */
    String name() {
        return "backup-" + backup.getMetadata().getUid().substring(0, UID_DIGITS) + "-" + attempt;
    }

    /** What its pods are found by. */
    Map<String, String> labels() {
        return Map.of("app.kubernetes.io/name", APP, LABEL, backup.getMetadata().getUid());
    }

    /**
     * The Job.
     *
     * @param left until the backup's deadline
     */
    Job object(JobSettings settings, String image, Duration left) {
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
                .withAnnotations(STAYS)
                .endMetadata()
                .withNewSpec()
                .withRestartPolicy("Never")
                .withServiceAccountName("rekindle-controller")
                .withImagePullSecrets(install.pods().pullSecrets())
                .withEnableServiceLinks(false)
                .withPriorityClassName(settings.priorityClassName())
                .withNodeSelector(settings.nodeSelector())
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

    /** The controller's own settings, and which backup. */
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
}
