package dev.rekindle.controller.restore.clients;

import dev.rekindle.api.restore.PausedOwner;
import dev.rekindle.controller.kube.EtcdClusters;
import dev.rekindle.controller.kube.PodOwners;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * An operator's resource with a field that pauses its reconciliation.
 *
 * @param namespace empty for a cluster-scoped kind
 *
 *
 */
public record PausableOwner(KubernetesClient client, PauseField field, Optional<String> namespace, String name)
        implements Stoppable {
    /** A pass of etcd-operator takes up to 30 s. One that reports nothing for longer does not run, and will find the pause when it starts. */
    private static final Duration PASS_TIMEOUT = Duration.ofMinutes(1);

    /** The fields that the controller may set. {@code config/policy/controller-limits.yaml} has the same table. */
    public enum PauseField {
        KUBERMATIC("kubermatic.k8c.io/v1", "Cluster", "pause", "true", "false"),
        HYPERSHIFT("hypershift.openshift.io/v1beta1", "HostedCluster", "pausedUntil", "\"true\"", "null"),
        ETCD_OPERATOR(EtcdClusters.API_VERSION, EtcdClusters.KIND, "paused", "true", "null");

        private final String apiVersion;
        private final String kind;
        private final String field;
        private final String paused;
        private final String resumed;

        /** Takes the two values as JSON. */
        PauseField(String apiVersion, String kind, String field, String paused, String resumed) {
            this.apiVersion = apiVersion;
            this.kind = kind;
            this.field = field;
            this.paused = paused;
            this.resumed = resumed;
        }

        private String patch(boolean pause) {
            return "{\"spec\":{\"" + field + "\":" + (pause ? paused : resumed) + "}}";
        }

        private String plural() {
            return kind.toLowerCase(Locale.ROOT) + "s";
        }
    }

    static PausableOwner of(KubernetesClient client, PausedOwner owner) {
        return new PausableOwner(
                client,
                owner.namespace() == null ? PauseField.KUBERMATIC : PauseField.HYPERSHIFT,
                Optional.ofNullable(owner.namespace()),
                owner.name());
    }

    /** Returns an EtcdCluster of etcd-operator. */
    public static PausableOwner ofEtcdCluster(KubernetesClient client, String namespace, String name) {
        return new PausableOwner(client, PauseField.ETCD_OPERATOR, Optional.of(namespace), name);
    }

    @Override
    public String text() {
        return field.kind + "/"
                + namespace
                        .filter(_ -> field == PauseField.HYPERSHIFT)
                        .map(other -> other + "/")
                        .orElse("") + name;
    }

    @Override
    public OptionalInt replicas() {
        GenericKubernetesResource owner = resource().get();
        return owner == null
                ? OptionalInt.empty()
                : OptionalInt.of(isPaused(owner.<Object>get("spec", field.field)) ? 0 : 1);
    }

    /** HyperShift also takes a time. One that has not come yet is somebody else's pause. */
    private static boolean isPaused(@Nullable Object value) {
        try {
            return value != null
                    && (value.toString().equals("true")
                            || OffsetDateTime.parse(value.toString())
                                    .toInstant()
                                    .isAfter(Instant.now()));
        } catch (DateTimeParseException _) {
            return false;
        }
    }

    @Override
    public void scale(int replicas, boolean dryRun) {
        resource().dryRun(dryRun).patch(PatchContext.of(PatchType.JSON_MERGE), field.patch(replicas == 0));
    }

    /** Only etcd-operator goes on writing its status while it is paused. The other two show by their clients that they have stopped. */
    @Override
    public Optional<String> describeRunning(Instant now) {
        return Optional.ofNullable(
                        field == PauseField.ETCD_OPERATOR ? resource().get() : null)
                .filter(cluster -> !(cluster.<Object>get("status", "observedGeneration") instanceof Number seen
                        && seen.longValue() >= cluster.getMetadata().getGeneration()))
                .filter(cluster -> cluster.getMetadata().getManagedFields().stream()
                        .filter(entry -> entry.getSubresource() == null && entry.getTime() != null)
                        .anyMatch(entry ->
                                now.isBefore(Instant.parse(entry.getTime()).plus(PASS_TIMEOUT))))
                .map(_ -> "etcd-operator has not seen the pause of " + text() + " yet");
    }

    @Override
    public String resumeCommand(int replicas) {
        return "kubectl " + namespace.map(one -> "-n " + one + " ").orElse("") + "patch " + field.plural() + "."
                + field.apiVersion.substring(0, field.apiVersion.indexOf('/')) + " " + name + " --type=merge -p '"
                + field.patch(false) + "'";
    }

    private Resource<GenericKubernetesResource> resource() {
        var kind = client.genericKubernetesResources(
                PodOwners.resource(field.apiVersion, field.kind, field.plural(), namespace.isPresent()));
        return namespace.map(one -> kind.inNamespace(one).withName(name)).orElseGet(() -> kind.withName(name));
    }
}
