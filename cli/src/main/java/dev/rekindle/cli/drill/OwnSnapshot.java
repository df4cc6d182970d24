package dev.rekindle.cli.drill;

import dev.rekindle.snapshot.SnapshotReport;
import java.nio.file.Path;
import java.util.List;

/** A user's snapshot, in a file or a store. It is only read. */
sealed interface OwnSnapshot extends AutoCloseable permits OwnFile, OwnBackup {
    /** Returns the title for the report. */
    String subject();

    /** Returns the steps that locate the snapshot. */
    List<Scene> finding();

    /** Returns the description of the {@link #scan()} step. */
    String proof();

    /** Reads and verifies every byte. */
    SnapshotReport scan() throws Exception;

    /** Returns the snapshot as a plain file. Available after the scan. */
    Path file();

    /** Returns the description of the restore step. */
    String restoring();

    /** Returns the input for one restore. */
    Restorable restorable() throws Exception;

    /** Returns its location in the store, or nothing for a file. */
    List<Fact> identity();

    @Override
    void close();
}
