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
import dev.rekindle.controller.restore.target.Targets.TargetReference;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems.ApiUnreachable;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Observes a {@code target.owner} of any kind, using only the restore's spec and the owner's pods. */
record CustomOwnerTarget(TargetReader reader, TargetReference reference, String container, StatedSettings stated) {
    private static final String STATEFUL_SET = "StatefulSet";

    ObservedTarget observe(List<PodRole> roles) throws ProblemException {
        GenericKubernetesResource owner = owner();
        NamespaceResources resources = NamespaceResources.of(reader, reference.namespace());
        List<String> names = roles.stream().map(PodRole::pod).toList();
        List<Pod> pods = resources.members(names, pod -> pod.hasOwnerReferenceFor(owner));
        if (pods.stream().anyMatch(PodOwners::isOfEtcdMember)
                && reference.apiVersion().equals(TargetReader.OPERATOR_VERSION)) {
            throw new ProblemException(
                    Reason.TARGET_UNKNOWN,
                    "etcd-operator deletes the volume of a member that is slow to start, unless it is paused; name its EtcdCluster in target.etcdCluster");
        }
        PodOwner podOwner = podOwner(owner, pods);
        Optional<StatefulSet> set = podOwner.kind().equals(STATEFUL_SET)
                ? reader.statefulSet(reference.namespace(), podOwner.name())
                : Optional.empty();
        // Prefer the template: this restore may have removed probes from an existing pod.
        Pod expectedPod = set.map(found -> ExpectedPod.of(found, 0))
                .or(() -> pods.stream().findFirst().map(ExpectedPod::of))
                .orElseGet(() -> ExpectedPod.placeholder(
                        reference.namespace(),
                        names.getFirst(),
                        reference.apiVersion(),
                        podOwner,
                        container,
                        "etcd:awaited"));
        Optional<Container> etcd =
                pods.isEmpty() && set.isEmpty() ? Optional.empty() : DataMount.container(expectedPod, container);
        EtcdSettings settings = etcd.isPresent() || !stated.equals(StatedSettings.NONE)
                ? resources.settings(expectedPod, container, stated)
                : EtcdSettings.UNKNOWN;
        List<DataVolume> volumes = DataVolume.of(
                names, pod -> claim(resources, settings, pod), resources.claims(), OptionalLong.empty(), _ -> false);
        return new ObservedTarget(
                reference,
                Optional.of(owner.getMetadata().getUid()),
                OwnerLayout.OTHER,
                pods.isEmpty() ? LayoutSource.GUESSED : LayoutSource.OBSERVED,
                pods.isEmpty() ? TargetPresence.NEW : TargetPresence.IN_PLACE,
                podOwner,
                set,
                container,
                names.size(),
                names,
                roles,
                expectedPod,
                pods,
                volumes,
                settings,
                etcd.map(Container::getImage),
                TargetReader.lock(owner),
                List.of());
    }

    private GenericKubernetesResource owner() throws ProblemException {
        try {
            return reader.resource(reference.apiVersion(), reference.kind(), reference.namespace(), reference.name())
                    .orElseThrow(() -> new ProblemException(
                            Reason.TARGET_NOT_FOUND,
                            "there is no " + reference.text() + " (" + reference.apiVersion() + ") in namespace "
                                    + reference.namespace() + "; create it, or correct target.owner"));
        } catch (KubernetesClientException e) {
            // 403: an administrator must grant access to custom kinds. Anything else: the kind is not served.
            throw new ProblemException(
                    Reason.TARGET_UNKNOWN,
                    reference.text() + " (" + reference.apiVersion() + ") cannot be read"
                            + (ApiUnreachable.is(e) ? "" : ": HTTP " + e.getCode())
                            + "; allow Rekindle's controller to get and patch this kind, and check apiVersion and kind",
                    e);
        }
    }

    /** Returns the pods' controller: the owner itself, or a StatefulSet that it owns. */
    private PodOwner podOwner(GenericKubernetesResource owner, List<Pod> pods) throws ProblemException {
        if (pods.isEmpty()) {
            return new PodOwner(
                    reference.kind(), reference.name(), owner.getMetadata().getUid());
        }
        List<OwnerReference> controllers = pods.stream()
                .map(pod -> PodOwners.controller(pod).orElse(new OwnerReference()))
                .distinct()
                .toList();
        OwnerReference controller = controllers.getFirst();
        if (controllers.size() > 1 || controller.getUid() == null || !isOrOwns(owner, controller)) {
            throw new ProblemException(
                    Reason.TARGET_UNKNOWN,
                    "the pods of target.roles do not all belong to " + reference.text() + ": "
                            + pods.stream().map(this::describeOwner).toList()
                            + "; set target.owner to the owner in their metadata.ownerReferences");
        }
        return new PodOwner(controller.getKind(), controller.getName(), controller.getUid());
    }

    private String describeOwner(Pod pod) {
        return pod.getMetadata().getName() + " to "
                + PodOwners.controller(pod)
                        .map(owner -> owner.getKind() + "/" + owner.getName())
                        .orElse("no owner");
    }

    private boolean isOrOwns(GenericKubernetesResource owner, OwnerReference controller) {
        String uid = owner.getMetadata().getUid();
        if (controller.getUid().equals(uid)) {
            return true;
        }
        Optional<StatefulSet> between = controller.getKind().equals(STATEFUL_SET)
                ? reader.statefulSet(reference.namespace(), controller.getName())
                : Optional.empty();
        return between.flatMap(PodOwners::controller)
                .filter(one -> one.getUid().equals(uid))
                .isPresent();
    }

    private Optional<String> claim(NamespaceResources resources, EtcdSettings settings, String pod) {
        return resources
                .pod(pod)
                .flatMap(found -> settings.dataMount(found, container))
                .flatMap(DataMount::claim);
    }
}
