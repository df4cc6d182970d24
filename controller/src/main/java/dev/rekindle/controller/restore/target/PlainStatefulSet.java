package dev.rekindle.controller.restore.target;

import dev.rekindle.api.Reason;
import dev.rekindle.api.internal.PodOwner;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.StatedSettings;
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
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Observes a StatefulSet whose members all start from one initial cluster, and whose pods no owner manages. */
record PlainStatefulSet(TargetReference reference, String container, StatedSettings stated) {
    /** The API groups of etcd-druid, Kubermatic and HyperShift. They write the StatefulSet, and leave its pods alone. */
    private static final Pattern PASSIVE_OWNERS =
            Pattern.compile("(druid\\.gardener\\.cloud|kubermatic\\.k8c\\.io|hypershift\\.openshift\\.io)/.*");

    ObservedTarget observe(TargetReader reader, List<PodRole> chosen) throws ProblemException {
        StatefulSet set =
                reader.statefulSet(reference.namespace(), reference.name()).orElseThrow(reference::notFound);
        return observe(set, NamespaceResources.of(reader, reference.namespace()), chosen);
    }

    ObservedTarget observe(StatefulSet set, NamespaceResources resources, List<PodRole> chosen)
            throws ProblemException {
        rejectIfOwned(set);
        Pod expectedPod = ExpectedPod.of(set, firstOrdinal(set));
        EtcdSettings etcd = resources.settings(expectedPod, container, stated);
        List<String> names = chosen.isEmpty()
                ? names(set)
                : chosen.stream().map(PodRole::pod).toList();
        List<Pod> pods = resources.members(names, this::isMember);
        List<DataVolume> volumes = volumes(set, names, etcd.dataMount(expectedPod, container), resources);
        boolean data = !pods.isEmpty() || volumes.stream().anyMatch(DataVolume::exists);
        return new ObservedTarget(
                reference,
                Optional.of(set.getMetadata().getUid()),
                OwnerLayout.PLAIN_STATEFUL_SET,
                LayoutSource.OBSERVED,
                data ? TargetPresence.IN_PLACE : TargetPresence.NEW,
                new PodOwner(
                        reference.kind(), reference.name(), set.getMetadata().getUid()),
                Optional.of(set),
                container,
                replicas(set),
                names,
                chosen.isEmpty() ? RoleAssignment.ofStaticSet(names) : chosen,
                expectedPod,
                pods,
                volumes,
                etcd,
                DataMount.container(expectedPod, container).map(Container::getImage),
                TargetReader.lock(set),
                List.of());
    }

    private void rejectIfOwned(StatefulSet set) throws ProblemException {
        Optional<OwnerReference> owner = PodOwners.controller(set)
                .filter(found -> !PASSIVE_OWNERS.matcher(found.getApiVersion()).matches());
        if (owner.isPresent()) {
            OwnerReference found = owner.get();
            boolean known = found.getKind().equals(TargetReader.ETCD_CLUSTER)
                    && found.getApiVersion().startsWith("operator.etcd.io/");
            throw new ProblemException(
                    Reason.BAD_REQUEST,
                    reference.text() + " belongs to " + found.getKind() + "/" + found.getName()
                            + ", which controls how its pods start; name that owner in target."
                            + (known ? "etcdCluster" : "owner, with the role of each pod"));
        }
    }

    private List<String> names(StatefulSet set) throws ProblemException {
        int replicas = replicas(set);
        if (replicas == 0) {
            throw new ProblemException(
                    Reason.BAD_REQUEST,
                    reference.text()
                            + " has replicas: 0, so there are no pods to restore; list its future members in target.roles, or scale it up");
        }
        if (replicas > NamespaceResources.MAX_MEMBERS) {
            throw new ProblemException(
                    Reason.BAD_REQUEST,
                    reference.text() + " has " + replicas + " replicas, but a restore supports at most "
                            + NamespaceResources.MAX_MEMBERS);
        }
        return NamespaceResources.ordinals(reference.name(), firstOrdinal(set), replicas);
    }

    private static int replicas(StatefulSet set) {
        Integer replicas = set.getSpec().getReplicas();
        return replicas == null ? 1 : replicas;
    }

    private static int firstOrdinal(StatefulSet set) {
        return set.getSpec().getOrdinals() == null
                        || set.getSpec().getOrdinals().getStart() == null
                ? 0
                : set.getSpec().getOrdinals().getStart();
    }

    private boolean isMember(Pod pod) {
        return PodOwners.controller(pod)
                .filter(owner -> owner.getKind().equals(reference.kind())
                        && owner.getName().equals(reference.name()))
                .isPresent();
    }

    private static List<DataVolume> volumes(
            StatefulSet set, List<String> pods, Optional<DataMount> mount, NamespaceResources resources) {
        Optional<String> volume = mount.map(data -> data.mount().getName());
        Optional<PersistentVolumeClaim> template = set.getSpec().getVolumeClaimTemplates().stream()
                .filter(claim ->
                        volume.isEmpty() || claim.getMetadata().getName().equals(volume.get()))
                .findFirst();
        return DataVolume.of(
                pods,
                pod -> template.map(claim -> claim.getMetadata().getName() + "-" + pod)
                        .or(() -> mount.flatMap(DataMount::claim)),
                resources.claims(),
                template.map(DataVolume::requested).orElseGet(OptionalLong::empty),
                _ -> false);
    }
}
