package dev.rekindle.controller.restore.target;

import dev.rekindle.api.Reason;
import dev.rekindle.api.internal.PodOwner;
import dev.rekindle.api.restore.EtcdClusterTemplate;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.RestoreTarget.EtcdClusterTarget;
import dev.rekindle.api.restore.StatedSettings;
import dev.rekindle.api.restore.TargetMode;
import dev.rekindle.controller.kube.EtcdClusters;
import dev.rekindle.controller.kube.PodOwners;
import dev.rekindle.controller.restore.target.DataVolume.DataMount;
import dev.rekindle.controller.restore.target.ObservedTarget.LayoutSource;
import dev.rekindle.controller.restore.target.ObservedTarget.OwnerLayout;
import dev.rekindle.controller.restore.target.ObservedTarget.TargetPresence;
import dev.rekindle.controller.restore.target.TargetReader.NamespaceResources;
import dev.rekindle.controller.restore.target.Targets.RoleAssignment;
import dev.rekindle.controller.restore.target.Targets.TargetReference;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Observes an {@code EtcdCluster} of etcd-operator, in any of its layouts. The cluster need not exist yet. */
record OperatorTarget(TargetReader reader, TargetReference reference, EtcdClusterTarget target) {
    private static final String CONTAINER = "etcd";
    private static final String STATEFUL_SET = "StatefulSet";

    ObservedTarget observe(List<PodRole> chosen) throws ProblemException {
        Optional<GenericKubernetesResource> cluster = reader.etcdCluster(reference.namespace(), reference.name());
        if (cluster.isEmpty()) {
            requireCreatable();
        } else if (cluster.get().getMetadata().getDeletionTimestamp() != null) {
            throw new ProblemException(
                    target.mode() == TargetMode.EXISTING ? Reason.TARGET_NOT_FOUND : Reason.WAITING_FOR_TARGET,
                    reference.text() + " is being deleted; wait until it is gone");
        }
        // Ignore the StatefulSet of an earlier cluster of this name. It is about to be deleted, and its UID must not
        // get into a RestoreInjection.
        Optional<StatefulSet> set = cluster.map(found -> found.getMetadata().getUid())
                .flatMap(uid -> reader.statefulSet(reference.namespace(), reference.name())
                        .filter(found -> found.hasOwnerReferenceFor(uid)));
        NamespaceResources resources = NamespaceResources.of(reader, reference.namespace());
        Optional<OwnerLayout> observedLayout = observedLayout(cluster, set, resources);
        OwnerLayout layout = observedLayout.orElseGet(this::guessLayout);
        LayoutSource layoutSource = observedLayout.isPresent() ? LayoutSource.OBSERVED : LayoutSource.GUESSED;
        return facts(cluster, set, resources, layout, layoutSource, chosen);
    }

    private void requireCreatable() throws ProblemException {
        boolean known = reader.servesEtcdClusters(reference.namespace());
        if (target.mode() == TargetMode.EXISTING) {
            throw new ProblemException(
                    Reason.TARGET_NOT_FOUND,
                    known
                            ? "there is no " + reference.text() + " in namespace " + reference.namespace()
                                    + "; create it, or use mode: Awaited or Created"
                            : "the API server does not serve the kind EtcdCluster of " + reference.apiVersion()
                                    + "; install etcd-operator, or name the StatefulSet");
        }
        if (!known) {
            throw new ProblemException(
                    target.mode() == TargetMode.AWAITED ? Reason.WAITING_FOR_TARGET : Reason.TARGET_NOT_FOUND,
                    "the API server does not serve the kind EtcdCluster of " + reference.apiVersion()
                            + " yet; install etcd-operator");
        }
    }

    /** Determines the layout from objects that this cluster owns, ignoring those of an earlier cluster of the name. */
    private Optional<OwnerLayout> observedLayout(
            Optional<GenericKubernetesResource> cluster, Optional<StatefulSet> set, NamespaceResources resources) {
        if (cluster.isEmpty()) {
            return Optional.empty();
        }
        String uid = cluster.get().getMetadata().getUid();
        if (set.isPresent()) {
            return Optional.of(OwnerLayout.OPERATOR_STATEFUL_SET);
        }
        boolean bare = resources.pods().stream().anyMatch(pod -> pod.hasOwnerReferenceFor(uid))
                || resources.claims().values().stream().anyMatch(claim -> claim.hasOwnerReferenceFor(uid));
        boolean hasMembers = resources.pods().stream()
                .flatMap(pod -> PodOwners.controller(pod).stream())
                .anyMatch(owner -> EtcdClusters.isMember(owner, reference.name()));
        return hasMembers
                ? Optional.of(OwnerLayout.OPERATOR_MEMBERS)
                : Optional.of(OwnerLayout.OPERATOR_BARE_PODS).filter(_ -> bare);
    }

    /** Assumes EtcdMembers if the operator has them, else the layout of the other clusters in the namespace, else a StatefulSet. */
    private OwnerLayout guessLayout() {
        if (reader.servesEtcdMembers()) {
            return OwnerLayout.OPERATOR_MEMBERS;
        }
        return reader.someEtcdClusters(reference.namespace()).stream()
                .flatMap(cluster -> layoutOf(cluster.getMetadata().getName()).stream())
                .findFirst()
                .orElse(OwnerLayout.OPERATOR_STATEFUL_SET);
    }

    private Optional<OwnerLayout> layoutOf(String cluster) {
        Predicate<HasMetadata> owned = object -> TargetReader.isOwnedBy(object, TargetReader.ETCD_CLUSTER, cluster);
        if (reader.statefulSet(reference.namespace(), cluster).filter(owned).isPresent()) {
            return Optional.of(OwnerLayout.OPERATOR_STATEFUL_SET);
        }
        return reader.pod(reference.namespace(), cluster + "-0").filter(owned).map(_ -> OwnerLayout.OPERATOR_BARE_PODS);
    }

    private ObservedTarget facts(
            Optional<GenericKubernetesResource> cluster,
            Optional<StatefulSet> set,
            NamespaceResources resources,
            OwnerLayout layout,
            LayoutSource layoutSource,
            List<PodRole> chosen)
            throws ProblemException {
        OperatorSpec spec = OperatorSpec.of(cluster, target.template());
        var members = new EtcdMembers(cluster.filter(_ -> layout == OwnerLayout.OPERATOR_MEMBERS)
                .map(reader::membersOf)
                .orElse(List.of()));
        List<String> names = chosen.isEmpty()
                ? Stream.concat(spec.podNames(reference.name(), resources).stream(), members.names().stream())
                        .distinct()
                        .toList()
                : chosen.stream().map(PodRole::pod).toList();
        PodOwner owner = podOwner(cluster, set, layout);
        List<Pod> pods = resources.members(names, this::isMember);
        Pod expectedPod = expectedPod(set, pods, names.getFirst(), owner, spec);
        EtcdSettings etcd = members.all().isEmpty()
                ? OperatorSpec.settings(expectedPod, CONTAINER, resources)
                : EtcdMembers.settings(reference, pods, resources);
        OptionalLong requested = set.flatMap(found ->
                        found.getSpec().getVolumeClaimTemplates().stream().findFirst())
                .map(DataVolume::requested)
                .orElse(spec.storage());
        List<DataVolume> volumes = DataVolume.of(
                names,
                pod -> claimName(pod, expectedPod, etcd),
                resources.claims(),
                requested,
                claim -> isOfAnEarlierCluster(claim, cluster));
        Set<String> initial = members.all().isEmpty()
                ? OperatorSpec.initialMembers(set, etcd, reference.name())
                : Set.copyOf(members.names());
        List<PodRole> roles =
                chosen.isEmpty() ? roles(layout, names, initial, DataVolume.podsWithData(volumes, pods)) : chosen;
        return new ObservedTarget(
                reference,
                cluster.map(found -> found.getMetadata().getUid()),
                layout,
                layoutSource,
                presence(initial, volumes, pods),
                owner,
                layout == OwnerLayout.OPERATOR_BARE_PODS ? Optional.empty() : set,
                CONTAINER,
                spec.size(),
                names,
                roles,
                expectedPod,
                pods,
                volumes,
                etcd,
                spec.image(expectedPod, CONTAINER),
                cluster.flatMap(TargetReader::lock),
                Stream.concat(members.hazards(pods).stream(), cluster.stream().flatMap(OperatorTarget::quorumRecovery))
                        .toList());
    }

    private static Stream<String> quorumRecovery(GenericKubernetesResource cluster) {
        return cluster.get("status", "quorumRecovery") == null
                        && !cluster.getMetadata().getAnnotations().containsKey("operator.etcd.io/recover-cluster-from")
                ? Stream.empty()
                : Stream.of(
                        "the operator is asked to recover the quorum, which deletes the volumes of all members but one; wait for that, or restore into a new cluster");
    }

    /** Derives a pod's claim name from the expected pod, if possible. Empty if the data is not on a claim. */
    private static Optional<String> claimName(String pod, Pod expectedPod, EtcdSettings etcd) {
        Optional<DataMount> mount = etcd.dataMount(expectedPod, CONTAINER);
        if (mount.isEmpty()) {
            return Optional.of(OperatorSpec.CLAIM_PREFIX + pod);
        }
        String sample = expectedPod.getMetadata().getName();
        return mount.get()
                .claim()
                .map(claim -> claim.endsWith("-" + sample)
                        ? claim.substring(0, claim.length() - sample.length()) + pod
                        : claim);
    }

    private boolean isOfAnEarlierCluster(HasMetadata object, Optional<GenericKubernetesResource> cluster) {
        if (cluster.isEmpty()
                && PodOwners.controller(object)
                        .filter(owner -> EtcdClusters.isMember(owner, reference.name()))
                        .isPresent()) {
            return true;
        }
        return TargetReader.isOwnedBy(object, TargetReader.ETCD_CLUSTER, reference.name())
                && cluster.filter(alive ->
                                object.hasOwnerReferenceFor(alive.getMetadata().getUid()))
                        .isEmpty();
    }

    private boolean isMember(Pod pod) {
        return PodOwners.controller(pod)
                .filter(owner -> EtcdClusters.isMember(owner, reference.name())
                        || (owner.getName().equals(reference.name())
                                && (owner.getKind().equals(STATEFUL_SET)
                                        || owner.getKind().equals(TargetReader.ETCD_CLUSTER))))
                .isPresent();
    }

    private PodOwner podOwner(
            Optional<GenericKubernetesResource> cluster, Optional<StatefulSet> set, OwnerLayout layout) {
        if (layout == OwnerLayout.OPERATOR_MEMBERS) {
            return EtcdMembers.podOwner(reference);
        }
        Optional<? extends HasMetadata> owner = layout == OwnerLayout.OPERATOR_BARE_PODS ? cluster : set;
        return new PodOwner(
                layout == OwnerLayout.OPERATOR_BARE_PODS ? TargetReader.ETCD_CLUSTER : STATEFUL_SET,
                reference.name(),
                owner.map(found -> found.getMetadata().getUid()).orElse(null));
    }

    private Pod expectedPod(
            Optional<StatefulSet> set, List<Pod> pods, String first, PodOwner owner, OperatorSpec spec) {
        if (set.isPresent() && owner.kind().equals(STATEFUL_SET)) {
            return ExpectedPod.of(set.get(), 0);
        }
        return pods.stream()
                .filter(pod -> PodOwners.controller(pod)
                        .filter(found -> found.getKind().equals(owner.kind()))
                        .isPresent())
                .findFirst()
                .map(ExpectedPod::of)
                .orElseGet(() -> ExpectedPod.placeholder(
                        reference.namespace(),
                        first,
                        owner.kind().equals(STATEFUL_SET) ? "apps/v1" : reference.apiVersion(),
                        owner,
                        CONTAINER,
                        spec.imageName()));
    }

    private static List<PodRole> roles(
            OwnerLayout layout, List<String> names, Set<String> initial, Set<String> withData) {
        if (layout == OwnerLayout.OPERATOR_MEMBERS && !initial.isEmpty()) {
            // A joiner would list every EtcdMember, and etcd would reject it for that.
            return RoleAssignment.ofStaticSet(
                    names.stream().filter(initial::contains).toList());
        }
        return layout == OwnerLayout.OPERATOR_BARE_PODS
                ? RoleAssignment.ofBarePods(names, withData)
                : RoleAssignment.ofOperatorSet(names, initial, withData);
    }

    private static TargetPresence presence(Set<String> initial, List<DataVolume> volumes, List<Pod> pods) {
        boolean data = !pods.isEmpty() || volumes.stream().anyMatch(DataVolume::exists);
        if (!data) {
            return TargetPresence.NEW;
        }
        return pods.isEmpty() && initial.isEmpty() ? TargetPresence.LEFTOVER_VOLUMES : TargetPresence.IN_PLACE;
    }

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
            Map<?, ?> spec = cluster.map(
                            found -> found.getAdditionalProperties().get("spec"))
                    .filter(Map.class::isInstance)
                    .<Map<?, ?>>map(found -> (Map<?, ?>) found)
                    .orElseGet(() -> template == null ? Map.of() : template.spec());
            Object storage =
                    spec.get("storageSpec") instanceof Map<?, ?> wanted ? wanted.get("volumeSizeRequest") : null;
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
                return resources.settings(expectedPod, container, StatedSettings.NONE);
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
}
