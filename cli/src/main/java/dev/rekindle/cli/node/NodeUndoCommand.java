package dev.rekindle.cli.node;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.node.NodeCommands;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code rekindle node undo}. */
@Command(
        name = "undo",
        header = "Puts back the etcd data that this node's last restore has replaced.",
        description = {
            "Run it on every node that was restored. It also ends a restore that was interrupted. The restored data is moved aside, not deleted."
        },
        footer = {"  rekindle node undo --dry-run"})
final class NodeUndoCommand implements Subcommand {
    @Mixin
    private final NodeOptions options = new NodeOptions();

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        options.run(console, false, NodeCommands::undo);
    }
}
