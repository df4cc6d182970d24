package dev.rekindle.cli.node;

import dev.rekindle.cli.terminal.CommandGroup;
import java.util.List;
import picocli.CommandLine.Command;

/** The {@code rekindle node} command group. */
@Command(
        name = "node",
        synopsisSubcommandLabel = "COMMAND",
        header = "Restores the control plane of this Kubernetes node.",
        description = {
            "Run these as root on a control-plane node. They read etcd's settings from the node, and need no API server. Take the backups with"
                    + " rekindle keep --control-plane."
        },
        footer = {"  rekindle node restore --latest --dry-run"})
public final class NodeCommand implements CommandGroup {
    @Override
    public List<Object> subcommands() {
        return List.of(new NodeRestoreCommand(), new NodeRejoinCommand(), new NodeUndoCommand());
    }
}
