package dev.rekindle.cli.node;

import dev.rekindle.cli.snapshot.TimeConverter;
import dev.rekindle.cli.store.NodeRootOption;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.ToolVersion;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.node.NodeCommands;
import dev.rekindle.node.NodeOutcome;
import dev.rekindle.source.failure.ErrorReport;
import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of all node commands. */
final class NodeOptions {
    @Option(names = "--dry-run", description = "Verify and show the plan. Stop nothing and change nothing.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    private boolean yes;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description = "How long to wait for the other nodes, and for etcd (default: 30m).")
    private Duration timeout = Duration.ofMinutes(30);

    @Mixin
    private final NodeRootOption root = new NodeRootOption();

    interface Action {
        NodeOutcome run(NodeCommands commands) throws Exception;
    }

    /** Runs a command and prints its outcome. */
    void run(Console console, boolean allowsRollback, Action action) throws Exception {
        var user = new TerminalUser(console, dryRun, yes, allowsRollback);
        NodeOutcome outcome = action.run(new NodeCommands(root.root(console), user, timeout, ToolVersion.text()));
        console.result(new NodeOutput(outcome, user.plan()));
        if (!outcome.faults().isEmpty()) {
            throw new ErrorReport(
                            ExitCode.TARGET,
                            "ClusterNotWorking",
                            String.join("\n  ", outcome.faults()),
                            "",
                            "",
                            "fix that; the data is in place, and needs no further restore")
                    .asException();
        }
    }
}
