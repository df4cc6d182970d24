package dev.rekindle.controller.restore.rollback;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.restore.state.InjectedPod;
import dev.rekindle.controller.restore.state.MemberData;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.controller.restore.target.Targets;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The other restores of an ended restore's target.
 *
 * @param running one that has not ended
 * @param later the last one that replaced the data after this restore had ended, or is replacing it
 */
public record OtherRestores(Optional<EtcdRestore> running, Optional<EtcdRestore> later) {
    /** A restore can overtake an older one, so the end decides. One that still runs comes last. */
    private static final Comparator<EtcdRestore> BY_END = Comparator.<EtcdRestore, Instant>comparing(
                    restore -> Objects.requireNonNullElse(restore.getStatus().completionTime(), Instant.MAX))
            .thenComparing(restore -> restore.getMetadata().getCreationTimestamp());

    /** Matches targets by name only, because an EtcdCluster and its StatefulSet are the same etcd. */
    public static OtherRestores read(KubernetesClient client, EtcdRestore restore) {
        String target = Targets.reference(restore).name();
        List<EtcdRestore> others = PagedList.of(client.resources(EtcdRestore.class)
                        .inNamespace(restore.getMetadata().getNamespace()))
                .filter(other -> !other.getMetadata()
                        .getUid()
                        .equals(restore.getMetadata().getUid()))
                .filter(other -> !other.getSpec().dryRun()
                        && Targets.reference(other).name().equals(target))
                .toList();
        return new OtherRestores(
                others.stream()
                        .filter(other -> !RestoreStatusStore.isTerminal(other))
                        .findFirst(),
                others.stream()
                        .filter(OtherRestores::hasChangedData)
                        .filter(other -> BY_END.compare(other, restore) > 0)
                        .max(BY_END));
    }

    private static boolean hasChangedData(EtcdRestore restore) {
        EtcdRestoreStatus status = restore.getStatus();
        return status != null
                && (status.phase() == RestorePhase.COMPLETED
                        || status.members().stream()
                                .anyMatch(member -> member.archive() != null || MemberData.NEW.equals(member.data())));
    }

    /** Explains that another restore has not ended; empty if all have. */
    public Optional<String> describeRunning() {
        return running.map(other -> "EtcdRestore " + other.getMetadata().getName()
                + " of the same etcd has not ended; wait for it, or cancel it");
    }

    /** Explains which restore replaced the data. The pods still show one whose resource was deleted. */
    public Optional<String> describeReplacement(RestoreContext context) {
        return later.map(other -> "the later EtcdRestore " + other.getMetadata().getName()
                        + " has replaced the data; undo that one first")
                .or(() -> context.status().members().stream()
                        .filter(member -> member.archive() != null)
                        .flatMap(member -> context.pod(member.pod()).stream())
                        .filter(pod -> InjectedPod.isRestoredByAnother(pod, context.token()))
                        .map(pod -> "a later restore has replaced the data of "
                                + pod.getMetadata().getName())
                        .findFirst());
    }
}
