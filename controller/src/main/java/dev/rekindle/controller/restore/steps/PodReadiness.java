package dev.rekindle.controller.restore.steps;

import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.status.StatusText;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tells which restored pods are not Ready, and why. A Service sends no client to them, however well their etcd works. */
public final class PodReadiness {
    /** Time for a kubelet to report, and for a script to finish its work after etcd has started. */
    private static final Duration MARGIN = Duration.ofMinutes(1);

    private static final int MAX_OUTPUT_LENGTH = 500;

    private final KubernetesClient client;

    public PodReadiness(KubernetesClient client) {
        this.client = client;
    }

    static List<Pod> unready(RestoreContext context) {
        return context.target().podNames().stream()
                .flatMap(name -> context.pod(name).stream())
                .filter(pod -> pod.getStatus() != null
                        && pod.getStatus().getConditions().stream()
                                .anyMatch(condition ->
                                        "Ready".equals(condition.getType()) && !"True".equals(condition.getStatus())))
                .toList();
    }

    /** Returns how long a pod whose etcd serves may take to become Ready: all that its probes allow, and a margin. */
    static Duration timeout(Pod pod) {
        long seconds = pod.getSpec().getContainers().stream()
                .mapToLong(container -> seconds(container.getStartupProbe()) + seconds(container.getReadinessProbe()))
                .max()
                .orElse(0);
        return MARGIN.plusSeconds(seconds);
    }

    /** The API server has set the defaults, and omits only a delay of zero. */
    private static long seconds(@Nullable Probe probe) {
        return probe == null
                ? 0
                : Objects.requireNonNullElse(probe.getInitialDelaySeconds(), 0)
                        + (long) probe.getPeriodSeconds()
                                * Math.max(probe.getSuccessThreshold(), probe.getFailureThreshold());
    }

    /** Names the pods, and quotes the last failure of the first one's probe. */
    String describe(List<Pod> unready) {
        return "not Ready: " + PodRollout.names(unready)
                + probeOutput(unready.getFirst())
                        .map(output -> "; " + StatusText.truncate(output.strip().replace('\n', ' '), MAX_OUTPUT_LENGTH))
                        .orElse("");
    }

    /** The kubelet reports the output only in Events. It is informational, so Events that cannot be read count as none. */
    private Optional<String> probeOutput(Pod pod) {
        try {
            return client
                    .v1()
                    .events()
                    .inNamespace(pod.getMetadata().getNamespace())
                    .withFields(Map.of("involvedObject.uid", pod.getMetadata().getUid(), "reason", "Unhealthy"))
                    .list()
                    .getItems()
                    .stream()
                    .max(Comparator.comparing(event -> Objects.requireNonNullElse(event.getLastTimestamp(), "")))
                    .map(event -> event.getMessage());
        } catch (KubernetesClientException _) {
            return Optional.empty();
        }
    }
}
