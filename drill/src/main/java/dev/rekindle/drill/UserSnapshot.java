package dev.rekindle.drill;

import dev.rekindle.drill.check.DrillStep;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.snapshot.SnapshotReport;
import java.nio.file.Path;
import java.util.List;

/** A user's snapshot, in a file or a store. It is only read. */
public sealed interface UserSnapshot extends AutoCloseable permits UserSnapshotFile, UserBackup {
    /** Returns the title for the report. */
    String subject();

    /** Returns the steps that locate the snapshot. */
    List<DrillStep> lookupSteps();

    /** Returns the description of the {@link #scan()} step. */
    String scanClaim();

    /** Reads and verifies every byte. */
    SnapshotReport scan() throws Exception;

    /** Returns the snapshot as a plain file. Available after the scan. */
    Path file();

    /** Returns the description of the restore step. */
    String restoreClaim();

    /** Returns the input for one restore. */
    RestoreInput restoreInput() throws Exception;

    /** Returns its location in the store, or nothing for a file. */
    List<Fact> identity();

    @Override
    void close();
}
