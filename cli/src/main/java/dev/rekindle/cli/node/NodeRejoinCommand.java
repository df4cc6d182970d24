package dev.rekindle.cli.node;

import dev.rekindle.cli.snapshot.RollForwardFlags;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.node.NodeRequest;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rekindle node rejoin}. */
@Command(
        name = "rejoin",
        header = "Makes this node a member again of a cluster that still serves.",
        description = {
            "Use it when one node has lost its etcd data, or its whole disk. It keeps the node's old data, replaces its member in etcd, and lets"
                    + " the others fill it. No data is lost. An empty machine needs --recovery-file for its files.",
            "",
            "On a host whose etcd runs elsewhere, it starts the API server and the controllers anew."
        },
        footer = {"  rekindle node rejoin --dry-run"})
final class NodeRejoinCommand implements Subcommand {
    @Mixin
    private final SourceOptions source = new SourceOptions();

    @Option(
            names = "--replace",
            paramLabel = "MEMBER",
            description = "For a machine with a new address: remove this lost member first.")
    private Optional<String> replaced = Optional.empty();

    @Mixin
    private final NodeOptions options = new NodeOptions();

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        NodeRequest request = source.request(
                Optional.empty(), false, replaced, Optional.empty(), Optional.empty(), new RollForwardFlags());
        options.run(console, false, commands -> commands.rejoin(request));
    }
}
