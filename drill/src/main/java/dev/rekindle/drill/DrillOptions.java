package dev.rekindle.drill;

import dev.rekindle.drill.check.DataCheck;
import dev.rekindle.etcd.Login;
import dev.rekindle.node.controlplane.NodeRoot;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How a user's snapshot is drilled.
 *
 * @param login required if the snapshot has authentication enabled
 * @param apiServer the program for a control plane's backup; by default that of the node
 * @param isBrief whether to leave out the steps that test Rekindle rather than the backup, which need twice the space
 */
public record DrillOptions(
        Optional<Login> login, List<DataCheck> checks, Optional<Path> apiServer, NodeRoot node, boolean isBrief) {
    public static final DrillOptions DEFAULTS =
            new DrillOptions(Optional.empty(), List.of(), Optional.empty(), new NodeRoot(Path.of("/")), false);
}
