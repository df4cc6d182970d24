package dev.rekindle.testing;

import java.nio.file.Path;
import java.util.List;

/** The real bbolt command: the oracle for the structure of a file. */
public final class BboltCli {
    private BboltCli() {}

    /** Runs the command and returns its result, whatever the exit code. */
    public static CommandResult run(String... arguments) {
        return Command.of(TestCache.binary("bbolt", "bbolt"))
                .with(List.of(arguments))
                .run();
    }

    /** Fails unless the file passes {@code bbolt check}. */
    public static void check(Path database) {
        run("check", database.toString()).orFail();
    }
}
