package dev.rekindle.kubectl.operation.cli;

import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.operation.TypedPoint;
import dev.rekindle.kubectl.terminal.Invocation;
import dev.rekindle.kubectl.view.BackupSummary;
import dev.rekindle.kubectl.view.NodeRestoreCommands;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Refuses a restore of the control plane, with the commands that do it. */
final class NodeRestoreRefusal {
    private NodeRestoreRefusal() {}

    static PluginException of(Invocation invocation, RestoreSourceOptions sources, String why) {
        Optional<String> name = sources.backupName();
        Optional<Instant> before = sources.before(invocation.console());
        var lines = new ArrayList<>(List.of(why + "; nothing was changed."));
        List<BackupSummary> backups = List.of();
        String lack = "no verified backup of the control plane matches";
        try {
            backups = BackupSummary.listOfNodes(invocation.cluster());
        } catch (PluginException e) {
            // Whoever needs this restore may have no API server.
            lack = "the backups cannot be listed: " + e.getMessage();
        }
        Optional<TypedPoint> point = sources.point(invocation.console());
        var commands = point.isPresent()
                ? NodeRestoreCommands.at(point.get().flags())
                : NodeRestoreCommands.of(backups, name, before);
        lines.add("Start on one node, as root. It asks first, and prints the command with --join for the others.");
        commands.choices()
                .forEach(choice -> lines.add("  on " + choice.node() + ", which has a backup from "
                        + choice.backup().time() + ":\n    " + choice.command()));
        if (commands.atPoint().isPresent()) {
            lines.add("  on a node that has recorded that moment (see kubectl rekindle status):\n    "
                    + commands.atPoint().get());
        } else if (commands.choices().isEmpty()) {
            lines.add("  on any node, back to its newest backup (" + lack + "):\n    " + NodeRestoreCommands.LATEST
                    + before.map(time -> " --before " + time).orElse(""));
        }
        lines.add(
                "  on an empty machine, " + (point.isPresent() ? "from the copied changes" : "back to the newest copy")
                        + ", with the store's credentials in the environment:\n    " + commands.onEmptyMachine());
        return PluginException.usage(
                String.join("\n", lines), "run one of these commands with --dry-run, to see what it would do");
    }
}
