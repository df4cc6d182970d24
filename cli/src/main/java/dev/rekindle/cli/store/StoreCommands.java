package dev.rekindle.cli.store;

import java.util.List;

/** The commands that work on stores. */
public final class StoreCommands {
    private StoreCommands() {}

    /** Returns new instances, in the order of the help. */
    public static List<Object> all() {
        return List.of(
                new BackupCommand(),
                new ListCommand(),
                new LogCommand(),
                new VerifyCommand(),
                new RestoreCommand(),
                new AcceptCommand(),
                new CopyCommand(),
                new PruneCommand(),
                new ProbeCommand(),
                new KeyCommand());
    }
}
