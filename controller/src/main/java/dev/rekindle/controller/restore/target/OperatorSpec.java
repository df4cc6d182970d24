package dev.rekindle.controller.restore.target;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdClusterTemplate;
import dev.rekindle.controller.restore.target.DataVolume.DataMount;
import dev.rekindle.controller.restore.target.TargetReader.NamespaceResources;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The fields of an {@code EtcdCluster} spec that a restore needs. Any of them may be missing.
 *
 * @param size the desired number of members; 0 if unknown
 * @param version verbatim, such as {@code v3.6.16}
 * @param registry the image without its tag
 * @param storage the bytes requested for each volume
 */
record OperatorSpec(int size, Optional<String> version, Optional<String> registry, OptionalLong storage) {
    /** Both layouts name a claim {@code etcd-data-POD}. */
    static final String CLAIM_PREFIX = "etcd-data-";

    private static final String DEFAULT_REGISTRY = "gcr.io/etcd-development/etcd";

    /** Reads the existing cluster, else the template that it will be created from. */
    static OperatorSpec of(Optional<GenericKubernetesResource> cluster, @Nullable EtcdClusterTemplate template) {
        Map<?, ?> spec = cluster.map(found -> found.getAdditionalProperties().get("spec"))
                .filter(Map.class::isInstance)
                .<Map<?, ?>>map(found -> (Map<?, ?>) found)
                .orElseGet(() -> template == null ? Map.of() : template.spec());
        Object storage = spec.get("storageSpec") instanceof Map<?, ?> wanted ? wanted.get("volumeSizeRequest") : null;
        return new OperatorSpec(
                spec.get("size") instanceof Number size ? Math.max(0, size.intValue()) : 0,
                text(spec.get("version")),
                text(spec.get("imageRegistry")),
                DataVolume.bytes(storage));
    }

    private static Optional<String> text(@Nullable Object value) {
        return Optional.ofNullable(value).map(Object::toString).filter(text -> !text.isBlank());
    }

    /**
     * Returns the pod names by ordinal. If the size is unknown, returns the first pod and those with a leftover volume.
     */
    List<String> podNames(String cluster, NamespaceResources resources) throws ProblemException {
        if (size > NamespaceResources.MAX_MEMBERS) {
            throw new ProblemException(
                    Reason.BAD_REQUEST,
                    "EtcdCluster/" + cluster + " has " + size + " members, but a restore supports at most "
                            + NamespaceResources.MAX_MEMBERS
                            + "; restore into a smaller cluster and scale it up afterwards");
        }
        if (size > 0) {
            return NamespaceResources.ordinals(cluster, 0, size);
        }
        var ordinals = new TreeSet<>(Set.of(0));
        resources.claims().keySet().stream()
                .map(claim -> NamespaceResources.ordinal(CLAIM_PREFIX + cluster, claim))
                .filter(ordinal -> ordinal >= 0)
                .forEach(ordinals::add);
        return ordinals.stream()
                .limit(NamespaceResources.MAX_MEMBERS)
                .map(ordinal -> cluster + "-" + ordinal)
                .toList();
    }

    /** Returns the initial cluster from the operator's ConfigMap; empty while the StatefulSet has no replicas. */
    static Set<String> initialMembers(Optional<StatefulSet> set, EtcdSettings etcd, String cluster) {
        int replicas = set.map(found -> found.getSpec().getReplicas()).orElse(0);
        if (replicas == 0) {
            return Set.of();
        }
        List<String> members = etcd.initialMembers();
        return Set.copyOf(members.isEmpty() ? NamespaceResources.ordinals(cluster, 0, replicas) : members);
    }

    /** Returns the container's settings; unknown if no pod exists yet. */
    static EtcdSettings settings(Pod expectedPod, String container, NamespaceResources resources) {
        Optional<Container> etcd = DataMount.container(expectedPod, container);
        if (etcd.isPresent() && !ExpectedPod.isPlaceholder(etcd.get())) {
            return resources.settings(expectedPod, container);
        }
        return EtcdSettings.UNKNOWN;
    }

    /** Returns the image for a pod that does not exist yet. */
    String imageName() {
        return registry.orElse(DEFAULT_REGISTRY) + ":" + version.orElse("awaited");
    }

    /** Returns the etcd image of the pods, else the one from the spec; empty if neither is known. */
    Optional<String> image(Pod expectedPod, String container) {
        return DataMount.container(expectedPod, container)
                .filter(etcd -> !ExpectedPod.isPlaceholder(etcd))
                .map(Container::getImage)
                .or(() -> version.map(_ -> imageName()));
    }
}
