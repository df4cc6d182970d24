package dev.rekindle.controller.restore.target;

import dev.rekindle.api.internal.PodOwner;
import dev.rekindle.api.restore.StatedSettings;
import dev.rekindle.controller.kube.PodOwners;
import dev.rekindle.controller.kube.PodStartProblem;
import dev.rekindle.controller.restore.target.DataVolume.DataMount;
import dev.rekindle.controller.restore.target.ObservedTarget.LayoutSource;
import dev.rekindle.controller.restore.target.ObservedTarget.OwnerLayout;
import dev.rekindle.controller.restore.target.ObservedTarget.TargetPresence;
import dev.rekindle.controller.restore.target.TargetReader.NamespaceResources;
import dev.rekindle.controller.restore.target.Targets.RoleAssignment;
import dev.rekindle.controller.restore.target.Targets.TargetReference;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/** Observes a Deployment with one replica. Its pods have random names, so its member is named after the Deployment. */
record DeploymentTarget(TargetReference reference, String container, StatedSettings stated) {

    ObservedTarget observe(TargetReader reader) throws ProblemException {
        return observe(
                reader.deployment(reference.namespace(), reference.name()).orElseThrow(reference::notFound),
                NamespaceResources.of(reader, reference.namespace()));
    }

    ObservedTarget observe(Deployment deployment, NamespaceResources resources) {
        List<String> names = List.of(reference.name());
        Pod expectedPod = ExpectedPod.of(deployment);
        EtcdSettings etcd = resources.settings(expectedPod, container, stated);

        List<Pod> pods = resources.members(
                List.of(),
                pod -> PodOwners.isOfDeployment(pod, reference.name())
                        && (pod.isMarkedForDeletion() || !PodStartProblem.hasEnded(pod)));
        Optional<String> claim = etcd.dataMount(expectedPod, container).flatMap(DataMount::claim);
        return new ObservedTarget(
                reference,
                Optional.of(deployment.getMetadata().getUid()),
                OwnerLayout.DEPLOYMENT,
                LayoutSource.OBSERVED,
                TargetPresence.IN_PLACE,
                new PodOwner(
                        reference.kind(),
                        reference.name(),
                        deployment.getMetadata().getUid()),
                Optional.empty(),
                container,
                1,
                names,
                RoleAssignment.ofStaticSet(names),
                expectedPod,
                pods,
                DataVolume.of(names, _ -> claim, resources.claims(), OptionalLong.empty(), _ -> false),
                etcd,
                DataMount.container(expectedPod, container).map(Container::getImage),
                TargetReader.lock(deployment),
                hazards(deployment, pods));
    }

    private List<String> hazards(Deployment deployment, List<Pod> pods) {
        int replicas = Objects.requireNonNullElse(deployment.getSpec().getReplicas(), 1);
        if (replicas != 1) {
            return List.of(reference.text() + " has " + replicas
                    + " replicas, but only one can use the volume; scale it to 1");
        }
        return pods.stream().filter(pod -> !pod.isMarkedForDeletion()).count() > 1
                ? List.of(
                        reference.text()
                                + " has several pods for one volume; finish or undo its rollout, and set strategy.type: Recreate")
                : List.of();
    }
}
