package dev.rekindle.cli.store;

import java.util.List;
import picocli.CommandLine;

/** The commands that work on stores. */
public final class StoreCommands {
    private StoreCommands() {}

    /** Adds the commands to the root command. */
    public static void addTo(CommandLine root) {
        List.of(
                        new BackupCommand(),
                        new ListCommand(),
                        new VerifyCommand(),
                        new RestoreCommand(),
                        new CopyCommand(),
                        new PruneCommand(),
                        new ProbeCommand())
                .forEach(root::addSubcommand);
        KeyCommand.addTo(root);
    }
}
