package dev.rekindle.controller.node;

import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.backup.ControlPlaneNodes;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.NodeReport;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.backup.NodeBackupStatuses;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What the API has about the control plane, at the start of an agent's pass.
 *
 * @param nodes those that run an agent
 */
record ApiState(List<Node> nodes, Optional<EtcdBackupSchedule> schedule, List<EtcdBackup> backups) {
    private static final int MAX_NODES = 32;

    boolean hasNode(String name) {
        return nodes.stream().anyMatch(node -> node.getMetadata().getName().equals(name));
    }

    /** Returns the names of the nodes that a source selects, in order. */
    List<String> select(BackupSource source) {
        ControlPlaneNodes wanted = Objects.requireNonNull(source.controlPlane());
        Map<String, String> labels = Objects.requireNonNullElse(wanted.nodeSelector(), Map.of());
        int count = Objects.requireNonNullElse(wanted.nodeCount(), 0);
        return nodes.stream()
                .map(Node::getMetadata)
                .filter(node -> node.getLabels().entrySet().containsAll(labels.entrySet()))
                .map(ObjectMeta::getName)
                .filter(name -> wanted.nodeName() == null || wanted.nodeName().equals(name))
                .sorted()
                .limit(count == 0 ? MAX_NODES : count)
                .toList();
    }

    /** Returns the node that has a backup, or that it names. */
    static Optional<String> nodeOf(EtcdBackup backup) {
        return Optional.ofNullable(NodeBackupStatuses.of(backup).node())
                .map(NodeReport::name)
                .or(() -> Optional.ofNullable(backup.getSpec().source().controlPlane())
                        .map(ControlPlaneNodes::nodeName));
    }

    static boolean isTerminal(EtcdBackup backup) {
        return Boolean.TRUE.equals(NodeBackupStatuses.of(backup).terminal());
    }
}
