package dev.rekindle.controller.restore.target;

import dev.rekindle.api.Reason;
import dev.rekindle.api.internal.PodOwner;
import dev.rekindle.api.restore.StatedSettings;
import dev.rekindle.api.schema.Formats;
import dev.rekindle.controller.etcd.EtcdContainer;
import dev.rekindle.controller.kube.PodOwners;
import dev.rekindle.controller.restore.target.TargetReader.NamespaceResources;
import dev.rekindle.controller.restore.target.Targets.TargetReference;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The EtcdMembers of one cluster. In both operators that have them, each owns the pod of its name and that pod's claim. */
record EtcdMembers(List<GenericKubernetesResource> all) {
    static final String CONTAINER = "etcd";

    List<String> names() {
        return all.stream().map(member -> member.getMetadata().getName()).toList();
    }

    /** Returns the owner for an injection, which matches every EtcdMember that has the name of one of its pods. */
    static PodOwner podOwner(TargetReference cluster) {
        return new PodOwner(PodOwners.ETCD_MEMBER, cluster.name(), null);
    }

    /** Describes what would make the operator delete a volume after the restore, or leaves nothing to read the settings from. */
    List<String> hazards(List<Pod> pods) {
        Stream<String> leaving = all.stream()
                .filter(member ->
                        member.isMarkedForDeletion() || "Replacing".equals(member.<Object>get("status", "phase")))
                .map(member -> "the operator is removing EtcdMember "
                        + member.getMetadata().getName()
                        + " with its volume; wait until that is done, or restore into a new cluster");
        return Stream.concat(
                        leaving,
                        Stream.of(
                                        "no pod of a member exists to show its settings; wait for one, or restore into a new cluster")
                                .filter(_ -> pods.isEmpty() && !all.isEmpty()))
                .toList();
    }

    /**
     * Reads the settings of the pods, and states them for all. A pod's own initial cluster lists only the members from before it joined.
     */
    static EtcdSettings settings(TargetReference cluster, List<Pod> pods, NamespaceResources resources)
            throws ProblemException {
        if (pods.isEmpty()) {
            return EtcdSettings.UNKNOWN;
        }
        List<Optional<String>> directories = pods.stream()
                .map(pod ->
                        resources.settings(pod, CONTAINER, StatedSettings.NONE).dataDir())
                .distinct()
                .toList();
        if (directories.size() > 1) {
            throw new ProblemException(
                    Reason.TARGET_UNKNOWN,
                    "the members of " + cluster.text()
                            + " have different data directories, as after a migration; replace the adopted members, or restore into a new cluster");
        }
        List<Optional<String>> urls =
                pods.stream().map(EtcdMembers::peerUrl).distinct().toList();
        return resources.settings(
                pods.getFirst(),
                CONTAINER,
                new StatedSettings(
                        directories.getFirst().orElse(null),
                        null,
                        urls.size() == 1 ? urls.getFirst().orElse(null) : null));
    }

    private static Optional<String> peerUrl(Pod pod) {
        return EtcdContainer.named(pod, CONTAINER)
                .flatMap(etcd -> etcd.expandedSetting("initial-advertise-peer-urls"))
                .map(url -> url.replace("//" + pod.getMetadata().getName() + ".", "//" + StatedSettings.POD + "."))
                .filter(url -> url.contains(StatedSettings.POD) && url.matches(Formats.PEER_URL));
    }
}
