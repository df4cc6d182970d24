package dev.rekindle.kubectl.install;

import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.kubectl.failure.PluginException;
import java.util.List;

/** Refuses to uninstall while an etcd depends on the controller. */
final class UninstallBlockers {

    private UninstallBlockers() {}

    static void check(ApiObjects api, boolean controllerRuns) {
        String first =
                controllerRuns ? "wait for it" : "start the controller with kubectl rekindle install, then wait for it";
        for (ApiObject restore : api.all(ObjectKind.RESTORE)) {
            // A restore gets its token before it touches the target, and becomes terminal after its cleanup.
            boolean mayStart =
                    controllerRuns && !restore.json().at("/spec/dryRun").asBoolean();
            if (!restore.isTerminal()
                    && (mayStart || !restore.text("/status/token").isEmpty())) {
                throw new PluginException(
                        ExitCode.TARGET,
                        "RestoreInProgress",
                        restore.id() + " has not ended, and its etcd could stay down without Rekindle",
                        first + ", or cancel it: kubectl -n " + restore.id().namespace()
                                + " patch etcdrestores.rekindle.dev " + restore.name()
                                + " --type=merge -p '{\"spec\":{\"cancel\":true}}'");
            }
        }
        etcdClusters(api).forEach(UninstallBlockers::requireNoPendingFinalBackup);
    }

    static ApiObject requireNoPendingFinalBackup(ApiObject cluster) {
        if (cluster.isDeleted()
                && !cluster.annotation(MetadataKeys.FINAL_BACKUP_FINALIZER).isEmpty()
                && !cluster.withoutFinalizer(MetadataKeys.FINAL_BACKUP_FINALIZER)
                        .equals(cluster)) {
            throw new PluginException(
                    ExitCode.TARGET,
                    "FinalBackupPending",
                    cluster.id() + " is being deleted and waits for its final backup",
                    "let the controller take it, or give it up: kubectl -n "
                            + cluster.id().namespace() + " annotate etcdclusters.operator.etcd.io " + cluster.name()
                            + " " + MetadataKeys.FINAL_BACKUP_FINALIZER + "-");
        }
        return cluster;
    }

    static List<ApiObject> etcdClusters(ApiObjects api) {
        return api.read("/apis/operator.etcd.io")
                .map(group -> api.all(new ObjectKind(
                        group.at("/preferredVersion/groupVersion").asText(), "EtcdCluster")))
                .orElse(List.of());
    }
}
