package dev.rekindle.controller.restore.target;

import dev.rekindle.api.Reason;
import dev.rekindle.api.internal.PodOwner;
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
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Observes an EtcdCluster of cozystack's operator. Its members have random names, so it must exist. */
record CozystackTarget(TargetReader reader, TargetReference reference) {
    private static final String CLAIM_PREFIX = "data-";

    ObservedTarget observe() throws ProblemException {
        GenericKubernetesResource cluster = reader.resource(
                        reference.apiVersion(), reference.kind(), reference.namespace(), reference.name())
                .orElseThrow(reference::notFound);
        var members = new EtcdMembers(reader.membersOf(cluster));
        List<String> names = members.names();
        if (names.isEmpty()) {
            throw new ProblemException(
                    Reason.WAITING_FOR_TARGET, reference.text() + " has no EtcdMember yet; check its operator");
        }
        NamespaceResources resources = NamespaceResources.of(reader, reference.namespace());
        List<Pod> pods = resources.members(names, _ -> false);
        PodOwner owner = EtcdMembers.podOwner(reference);
        Optional<Pod> sample = pods.stream().findFirst();
        return new ObservedTarget(
                reference,
                Optional.of(cluster.getMetadata().getUid()),
                OwnerLayout.COZYSTACK,
                LayoutSource.OBSERVED,
                TargetPresence.IN_PLACE,
                owner,
                Optional.empty(),
                EtcdMembers.CONTAINER,
                names.size(),
                names,
                RoleAssignment.ofStaticSet(names),
                sample.map(ExpectedPod::of)
                        .orElseGet(() -> ExpectedPod.placeholder(
                                reference.namespace(),
                                names.getFirst(),
                                reference.apiVersion(),
                                owner,
                                EtcdMembers.CONTAINER,
                                "etcd:awaited")),
                pods,
                DataVolume.of(
                        names,
                        pod -> Optional.of(CLAIM_PREFIX + pod),
                        resources.claims(),
                        OptionalLong.empty(),
                        _ -> false),
                EtcdMembers.settings(reference, pods, resources),
                sample.flatMap(pod -> DataMount.container(pod, EtcdMembers.CONTAINER))
                        .map(Container::getImage),
                TargetReader.lock(cluster),
                Stream.concat(Targets.cozystackObstacle(cluster).stream(), members.hazards(pods).stream())
                        .toList());
    }
}
