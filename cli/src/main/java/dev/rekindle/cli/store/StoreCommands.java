package dev.rekindle.cli.store;

import java.util.List;
import picocli.CommandLine;

/** The commands that work on stores. */
public final class StoreCommands {
    private StoreCommands() {}

    /** Adds the commands to the root command. */
    public static void addTo(CommandLine root) {
        List.of(
                        new BackupVerb(),
                        new ListVerb(),
                        new VerifyVerb(),
                        new RestoreVerb(),
                        new CopyVerb(),
                        new PruneVerb(),
                        new ProbeVerb())
                .forEach(root::addSubcommand);
        KeyCommand.addTo(root);
    }
}
