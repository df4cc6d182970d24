package dev.rekindle.engine.crash;

import dev.rekindle.testing.Command;
import java.nio.file.Path;

/** A restore program under test. */
public interface RestoreProgram {
    /** Returns the label for reports, such as {@code restore-localize} or {@code etcdutl 3.6}. */
    String name();

    /**
     * Returns the command that restores to {@link Sandbox#dataDir()} and changes nothing outside the sandbox. The command
     * is the same for the same sandbox, so a second run simulates a pod restart.
     */
    Command restoreInto(Sandbox box);

    /** Returns whether a file is expected to differ between runs, such as a receipt with timings. */
    default boolean varies(Path file) {
        return false;
    }
}
