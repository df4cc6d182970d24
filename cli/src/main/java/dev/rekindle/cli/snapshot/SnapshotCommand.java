package dev.rekindle.cli.snapshot;

import dev.rekindle.cli.terminal.CommandGroup;
import dev.rekindle.cli.terminal.Subcommand;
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

    private final Subcommand build;

    /** @param build is passed in because it reads stores, whose commands depend on this package */
    public SnapshotCommand(Subcommand build) {
        this.build = build;
    }

    @Override
    public List<Object> subcommands() {
        return List.of(
                new SnapshotSaveCommand(),
                build,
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
