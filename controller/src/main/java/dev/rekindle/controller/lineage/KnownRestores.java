package dev.rekindle.controller.lineage;

import dev.rekindle.api.restore.AftermathReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.repository.history.RestoredClusters;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashSet;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects the IDs of the clusters that EtcdRestores have created. */
public final class KnownRestores {
    private KnownRestores() {}

    /** Reads the restored clusters of a namespace from the API server. */
    public static RestoredClusters in(KubernetesClient client, String namespace) {
        return of(PagedList.of(client.resources(EtcdRestore.class).inNamespace(namespace)));
    }

    /** Counts only completed and rolled-back restores. After any other outcome, the serving cluster is unknown. */
    static RestoredClusters of(Stream<EtcdRestore> restores) {
        var inService = new HashSet<String>();
        var rolledBack = new HashSet<String>();
        restores.flatMap(restore -> Optional.ofNullable(restore.getStatus()).stream())
                .forEach(status -> clusterId(status).ifPresent(id -> {
                    if (status.phase() == RestorePhase.COMPLETED) {
                        inService.add(id);
                    } else if (status.phase() == RestorePhase.ROLLED_BACK) {
                        rolledBack.add(id);
                    }
                }));
        return new RestoredClusters(inService, rolledBack);
    }

    private static Optional<String> clusterId(EtcdRestoreStatus status) {
        return Optional.ofNullable(status.aftermath()).map(AftermathReport::clusterId);
    }
}
