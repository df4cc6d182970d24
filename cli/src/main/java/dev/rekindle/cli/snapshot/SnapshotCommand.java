package dev.rekindle.cli.snapshot;

import dev.rekindle.cli.terminal.CommandGroup;
import java.util.List;
import picocli.CommandLine.Command;

/** The {@code rekindle snapshot} command group. */
@Command(
        name = "snapshot",
        synopsisSubcommandLabel = "COMMAND",
        header = "Saves, verifies, restores and inspects snapshot files.",
        description = "A snapshot is the file that etcd streams: its database, followed by the database's SHA-256.",
        footer = {"  rekindle snapshot verify backup.db", "  rekindle snapshot ls backup.db /registry/secrets/"})
public final class SnapshotCommand implements CommandGroup {

    @Override
    public List<Object> subcommands() {
        return List.of(
                new SnapshotSaveCommand(),
                new SnapshotVerifyCommand(),
                new SnapshotRestoreCommand(),
                new SnapshotStatusCommand(),
                new SnapshotHashKvCommand(),
                new SnapshotListCommand(),
                new SnapshotGetCommand(),
                new SnapshotCountCommand(),
                new SnapshotHistoryCommand(),
                new SnapshotDiffCommand());
    }
}
