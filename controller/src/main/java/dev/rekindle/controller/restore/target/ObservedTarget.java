package dev.rekindle.controller.restore.target;

import dev.rekindle.api.internal.LiftedProbe;
import dev.rekindle.api.internal.PodOwner;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.Role;
import dev.rekindle.controller.kube.PodOwners;
import dev.rekindle.controller.restore.target.DataVolume.DataMount;
import dev.rekindle.controller.restore.target.ExpectedPod.QuorumProbe;
import dev.rekindle.controller.restore.target.Targets.TargetReference;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The observed state of a restore target.
 *
 * @param uid empty while the target does not exist
 * @param podOwner the current or future controller of the pods; it has no UID until it exists
 * @param set the StatefulSet that creates the pods, if it exists
 * @param container the name of the etcd container
 * @param replicas the desired number of members; 0 if unknown
 * @param podNames the desired members by ordinal, as far as known
 * @param roles the pods to inject; others are not changed
 * @param expectedPod a pod as the owner creates it, before injection
 * @param pods the existing pods that are in {@code podNames} or belong to the owner, including terminating ones
 * @param volumes one for each pod name
 * @param image of the etcd container, or derived from the owner's spec; empty if unknown
 * @param lock the target's {@value RestoreLock#ANNOTATION} annotation
 * @param hazards what the owner is doing that a restore must not start beside, each with the next step
 */
public record ObservedTarget(
        TargetReference reference,
        Optional<String> uid,
        OwnerLayout layout,
        LayoutSource layoutSource,
        TargetPresence presence,
        PodOwner podOwner,
        Optional<StatefulSet> set,
        String container,
        int replicas,
        List<String> podNames,
        List<PodRole> roles,
        Pod expectedPod,
        List<Pod> pods,
        List<DataVolume> volumes,
        EtcdSettings etcd,
        Optional<String> image,
        Optional<String> lock,
        List<String> hazards) {

    public ObservedTarget {
        podNames = List.copyOf(podNames);
        roles = List.copyOf(roles);
        pods = List.copyOf(pods);
        volumes = List.copyOf(volumes);
        hazards = List.copyOf(hazards);
    }

    /** Returns true if the target exists. */
    public boolean exists() {
        return uid.isPresent();
    }

    /** Returns true if the earlier layout was a wrong guess, so an injection based on it names the wrong owner. */
    public boolean contradicts(ObservedTarget earlier) {
        return layoutSource == LayoutSource.OBSERVED && layout != earlier.layout;
    }

    /** Returns true if pods exist. They must be deleted before the seed starts. */
    public boolean hasPods() {
        return !pods.isEmpty();
    }

    /** Returns the member that a pod runs. That is the pod's name, except in a Deployment, whose one member has its name. */
    public String memberOf(Pod pod) {
        return layout == OwnerLayout.DEPLOYMENT && owns(pod)
                ? reference.name()
                : pod.getMetadata().getName();
    }

    /** Returns a member's pod. A Deployment may still have a terminating one beside it. */
    public Optional<Pod> pod(String member) {
        return pods.stream()
                .filter(pod -> memberOf(pod).equals(member))
                .min(Comparator.comparing(Pod::isMarkedForDeletion));
    }

    /** Returns whether a pod has the owner that an injection asks for. */
    public boolean owns(Pod pod) {
        return switch (layout) {
            case DEPLOYMENT -> PodOwners.isOfDeployment(pod, reference.name());
            case OPERATOR_MEMBERS, COZYSTACK -> PodOwners.isOfEtcdMember(pod);
            default ->
                PodOwners.controller(pod)
                        .filter(owner -> owner.getKind().equals(podOwner.kind())
                                && owner.getName().equals(podOwner.name()))
                        .isPresent();
        };
    }

    /** Returns whether a restore with these roles deletes pods that no controller creates again. */
    public boolean needsPodCreator(List<PodRole> restored) {
        return layout == OwnerLayout.OPERATOR_MEMBERS && restored.stream().anyMatch(role -> role.role() == Role.MEMBER);
    }

    /** Returns the order in which the owner creates pods. */
    public PodManagement management() {
        return set.map(PodManagement::of).orElse(PodManagement.PARALLEL);
    }

    /**
     * Returns the probes that would deadlock a restore: the owner waits for the first pod to be ready, and these probes
     * fail until the other pods run.
     *
     * @param members the number of pods that form the quorum together
     */
    public List<QuorumProbe> deadlockingProbes(long members) {
        return management() == PodManagement.PARALLEL || members < 2
                ? List.of()
                : DataMount.container(expectedPod, container)
                        .map(QuorumProbe::of)
                        .orElse(List.of());
    }

    /** Returns the probes that a pod lacks but would have if it were recreated now. */
    public List<LiftedProbe> probesRemovedFrom(Pod pod) {
        Optional<Container> wanted = DataMount.container(expectedPod, container);
        return DataMount.container(pod, container).stream()
                .flatMap(found -> Stream.of(LiftedProbe.values())
                        .filter(probe -> wanted.flatMap(etcd -> QuorumProbe.find(etcd, probe))
                                .isPresent())
                        .filter(probe -> QuorumProbe.find(found, probe).isEmpty()))
                .toList();
    }

    /** How the layout was determined. */
    public enum LayoutSource {
        /** From objects that the owner created for this target. */
        OBSERVED,
        /** From the owner's other clusters or the default, because the target has no objects yet. */
        GUESSED
    }

    /** Which parts of the target already exist. */
    public enum TargetPresence {
        /** Nothing that could hold data. */
        NEW,
        /** No member exists or is requested yet, but an earlier cluster of this name has left volumes. */
        LEFTOVER_VOLUMES,
        /** The target has members, whether or not they are running. */
        IN_PLACE
    }

    /** How the owner of an etcd runs its members. */
    public enum OwnerLayout {
        /** etcd-operator, with a StatefulSet that it overwrites. */
        OPERATOR_STATEFUL_SET,
        /** etcd-operator, with pods and claims of its own. */
        OPERATOR_BARE_PODS,
        /** etcd-operator, with an EtcdMember for each pod and claim. It is paused during a restore. */
        OPERATOR_MEMBERS,
        /** cozystack's operator. It also has EtcdMembers, and creates a deleted pod again at once. */
        COZYSTACK,
        /** A Deployment with one replica. */
        DEPLOYMENT,
        /** A StatefulSet whose pods no owner manages. All members are in the initial cluster. */
        PLAIN_STATEFUL_SET,
        /** Any other owner. The user assigns the roles. */
        OTHER
    }

    /** The order in which the owner creates pods. */
    public enum PodManagement {
        /** Each pod is created once all earlier ones are ready. */
        ORDERED_READY,
        /** Pods are created without waiting for others. */
        PARALLEL;

        static PodManagement of(StatefulSet set) {
            String policy = set.getSpec().getPodManagementPolicy();
            return policy == null || policy.equals("OrderedReady") ? ORDERED_READY : PARALLEL;
        }
    }
}
