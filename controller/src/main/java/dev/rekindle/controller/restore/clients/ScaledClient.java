package dev.rekindle.controller.restore.clients;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.api.KnownOwner;
import dev.rekindle.api.restore.RestoreClient;
import dev.rekindle.controller.kube.PodOwners;
import dev.rekindle.controller.kube.PodStartProblem;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** A Deployment or StatefulSet, changed only through its subresource {@code scale}. */
record ScaledClient(KubernetesClient client, String namespace, RestoreClient workload) implements Stoppable {
    /** A pod that outlives its grace period by this much is on a node that is down. */
    private static final Duration TERMINATION_TIMEOUT = Duration.ofSeconds(30);

    @Override
    public String text() {
        return workload.kind() + "/" + workload.name();
    }

    @Override
    public OptionalInt replicas() {
        return read().map(scale -> OptionalInt.of(scale.at("/spec/replicas").asInt()))
                .orElseGet(OptionalInt::empty);
    }

    @Override
    public void scale(int replicas, boolean dryRun) {
        client.raw(
                path() + (dryRun ? "?dryRun=All" : ""),
                "PUT",
                Map.of(
                        "apiVersion",
                        "autoscaling/v1",
                        "kind",
                        "Scale",
                        "metadata",
                        Map.of("name", workload.name(), "namespace", namespace),
                        "spec",
                        Map.of("replicas", replicas)));
    }

    /** Looks at the pods, because a Deployment does not count those that are terminating. */
    @Override
    public Optional<String> describeRunning(Instant now) {
        List<String> running = client.pods().inNamespace(namespace).list().getItems().stream()
                .filter(pod -> isOwn(pod) && runs(pod, now))
                .map(pod -> pod.getMetadata().getName())
                .toList();
        return running.isEmpty()
                ? Optional.empty()
                : Optional.of(text() + " still has the pods " + String.join(", ", running));
    }

    private boolean isOwn(Pod pod) {
        return workload.kind().equals(KnownOwner.DEPLOYMENT.kind())
                ? PodOwners.isOfDeployment(pod, workload.name())
                : PodOwners.controller(pod)
                        .filter(owner -> owner.getKind().equals(workload.kind())
                                && owner.getName().equals(workload.name()))
                        .isPresent();
    }

    private static boolean runs(Pod pod, Instant now) {
        String deadline = pod.getMetadata().getDeletionTimestamp();
        return !PodStartProblem.hasEnded(pod)
                && (deadline == null || now.isBefore(Instant.parse(deadline).plus(TERMINATION_TIMEOUT)));
    }

    @Override
    public String resumeCommand(int replicas) {
        return "kubectl -n " + namespace + " scale " + text().toLowerCase(Locale.ROOT) + " --replicas=" + replicas;
    }

    private Optional<JsonNode> read() {
        return Optional.ofNullable(client.raw(path())).map(json -> Serialization.unmarshal(json, JsonNode.class));
    }

    private String path() {
        return "/apis/apps/v1/namespaces/" + namespace + "/" + workload.kind().toLowerCase(Locale.ROOT) + "s/"
                + workload.name() + "/scale";
    }
}
