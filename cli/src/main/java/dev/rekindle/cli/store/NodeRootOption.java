package dev.rekindle.cli.store;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.node.controlplane.NodeRoot;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where a node's files are. */
public final class NodeRootOption {
    @Option(
            names = "--node-root",
            paramLabel = "DIR",
            description = "Where the node's file system is mounted (default: REKINDLE_NODE_ROOT, or /).")
    private @Nullable Path directory;

    public NodeRoot root(Console console) {
        Path root =
                directory == null ? Path.of(console.environment().getOrDefault("REKINDLE_NODE_ROOT", "/")) : directory;
        return new NodeRoot(root.toAbsolutePath().normalize());
    }
}
