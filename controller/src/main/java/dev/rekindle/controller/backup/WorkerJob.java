package dev.rekindle.controller.backup;

import dev.rekindle.api.Reason;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.JobSettings;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.api.schema.SizeText;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.kube.PodStartProblem;
import dev.rekindle.controller.kube.RestrictedPod;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems.ApiRejection;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.ScalableResource;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A Job that works for a backup or a restore. The pod does the controller's work, so it has the controller's service account and
 * settings, and runs in the install namespace, which holds the credentials of destinations.
 *
 * @param role {@code backup} or {@code restore}
 * @param attempt counted from 1
 */
public record WorkerJob(String role, ObjectMeta subject, int attempt, Install install) {
    /** Jobs run in the install namespace, so the quota of the subject's namespace does not limit them. */
    public static final int MAX_PER_NAMESPACE = 8;

    static final String NAMESPACE_LABEL = "rekindle.dev/backup-namespace";
    static final String APP = "rekindle-backup";
    static final String CONTAINER = "backup";

    /** Keeps autoscalers from evicting the pod, since the work would have to start over. */
    private static final Map<String, String> NO_EVICTION =
            Map.of("cluster-autoscaler.kubernetes.io/safe-to-evict", "false", "karpenter.sh/do-not-disrupt", "true");

    /** The pod exits at its deadline. Kubernetes kills it this much later if it does not. */
    private static final Duration GRACE = Duration.ofMinutes(2);

    private static final int UID_DIGITS = 13;

    /** Derives the name from subject and attempt, so that no Job is created twice. */
    String name() {
        return role + "-" + subject.getUid().substring(0, UID_DIGITS) + "-" + attempt;
    }

    /** Names the Job in a message. */
    public String text() {
        return "Job " + install.namespace() + "/" + name();
    }

    private Map<String, String> labels() {
        return Map.of("app.kubernetes.io/name", APP, "rekindle.dev/" + role + "-uid", subject.getUid());
    }

    /**
     * Builds the Job.
     *
     * @param left the time until the subject's deadline
     */
    public Job build(JobSettings settings, String image, Duration left, String argument, Map<String, String> identity) {
        return new JobBuilder()
                .withNewMetadata()
                .withName(name())
                .withNamespace(install.namespace())
                .withLabels(labels())
                .addToLabels(NAMESPACE_LABEL, subject.getNamespace())
                .addToAnnotations("rekindle.dev/" + role, subject.getNamespace() + "/" + subject.getName())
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
                        install.pods().nodeSelector(Objects.requireNonNullElse(settings.nodeSelector(), Map.of())))
                .withTolerations(RestrictedPod.tolerations(settings.tolerations()))
                .withSecurityContext(RestrictedPod.pod())
                .withTerminationGracePeriodSeconds(30L)
                .addNewContainer()
                .withName(CONTAINER)
                .withImage(image)
                .withImagePullPolicy("IfNotPresent")
                .withArgs(argument)
                .withEnv(variables(identity))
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

    /** Returns the controller's settings and the identity of the subject. */
    private List<EnvVar> variables(Map<String, String> identity) {
        var variables = new TreeMap<>(install.pods().environment());
        variables.putAll(identity);
        return variables.entrySet().stream()
                .map(one -> new EnvVarBuilder()
                        .withName(one.getKey())
                        .withValue(one.getValue())
                        .build())
                .toList();
    }

    /** Returns a destination's {@code spec.jobs}. */
    public static JobSettings settings(KubernetesClient client, String destination) {
        return Optional.ofNullable(client.resources(EtcdBackupDestination.class)
                        .withName(destination)
                        .get())
                .map(found -> found.getSpec().jobs())
                .orElse(JobSettings.USUAL);
    }

    /** Returns whether the subject's namespace may have one more Job. */
    public boolean isWithinLimit(KubernetesClient client) {
        return PagedList.of(client.batch()
                                .v1()
                                .jobs()
                                .inNamespace(install.namespace())
                                .withLabel(NAMESPACE_LABEL, subject.getNamespace()))
                        .filter(job -> !hasCondition(job, "Complete") && !hasCondition(job, "Failed"))
                        .count()
                < MAX_PER_NAMESPACE;
    }

    /** Creates the Job, unless another controller was faster. */
    public void create(KubernetesClient client, Job job) throws ProblemException {
        try {
            client.resource(job).create();
        } catch (KubernetesClientException e) {
            if (ApiRejection.needsUserAction(e)) {
                throw new ProblemException(
                        Reason.JOB_FAILED, "the API server rejected " + text() + ": " + ApiRejection.message(e), e);
            }
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    public static boolean hasCondition(Job job, String condition) {
        return job.getStatus() != null
                && Optional.ofNullable(job.getStatus().getConditions()).orElse(List.of()).stream()
                        .anyMatch(one -> condition.equals(one.getType()) && "True".equals(one.getStatus()));
    }

    /** Explains a failed Job by its last pod. */
    public ProblemException failure(KubernetesClient client, Job job, String destination, String when) {
        JobFailure end = JobFailure.of(
                job,
                pods(client).max(Comparator.comparing(pod -> pod.getMetadata().getCreationTimestamp())),
                destination);
        return new ProblemException(end.reason(), text() + " " + when + ": " + end.message());
    }

    /** Returns why the pod does not start, after a colon, or an empty string. */
    public String podProblem(KubernetesClient client) {
        return pods(client)
                .flatMap(pod -> PodStartProblem.of(pod, CONTAINER).stream())
                .map(problem -> ": " + problem.message())
                .findFirst()
                .orElse("");
    }

    public Stream<Pod> pods(KubernetesClient client) {
        return client
                .pods()
                .inNamespace(install.namespace())
                .withLabels(labels())
                .withLabel("batch.kubernetes.io/job-name", name())
                .list()
                .getItems()
                .stream();
    }

    public ScalableResource<Job> resource(KubernetesClient client) {
        return client.batch().v1().jobs().inNamespace(install.namespace()).withName(name());
    }
}
