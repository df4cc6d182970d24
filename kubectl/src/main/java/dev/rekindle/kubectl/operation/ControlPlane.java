package dev.rekindle.kubectl.operation;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.kubectl.failure.PluginException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.stream.Stream;

/** Recognizes the resources of the cluster's own etcd. Its nodes handle them, not the controller. */
public final class ControlPlane {
    private ControlPlane() {}

    public static boolean owns(HasMetadata resource) {
        return switch (resource) {
            case EtcdBackup backup -> backup.getSpec().source().controlPlane() != null;
            case EtcdBackupSchedule schedule ->
                schedule.getSpec().template().source().controlPlane() != null;
            default -> false;
        };
    }

    /** Returns whether a name means one of its backups. A backup in the user's namespace comes first. */
    public static boolean hasBackup(NamespaceClient namespace, String name) {
        var nodes = new NamespaceClient(namespace.client(), ControlPlaneNames.NAMESPACE);
        return NamespaceClient.ifPermitted(() -> namespace
                        .find(EtcdBackup.class, name)
                        .or(() -> nodes.find(EtcdBackup.class, name))
                        .filter(ControlPlane::owns)
                        .isPresent())
                .orElse(false);
    }

    /** Fails for a node that would never answer, unless the user may not tell. */
    public static void checkNode(NamespaceClient nodes, String node) {
        boolean isSelected = nodes.visible(EtcdBackupSchedule.class).stream()
                .flatMap(schedule -> Stream.ofNullable(schedule.getStatus()))
                .flatMap(status -> status.nodes().stream())
                .anyMatch(standing -> standing.name().equals(node));
        if (!isSelected
                && NamespaceClient.ifPermitted(() -> nodes.client()
                                .pods()
                                .inNamespace(nodes.name())
                                .withField("spec.nodeName", ResourceNames.requireValid(node))
                                .list()
                                .getItems()
                                .isEmpty())
                        .orElse(false)) {
            throw PluginException.notFound(
                    "no node '" + node + "' backs up the control plane", nodes.command("status"));
        }
    }
}
