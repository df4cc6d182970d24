package dev.rekindle.drill;

import dev.rekindle.localize.request.Expectations;
import dev.rekindle.localize.source.FileSource;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.source.SelectedSnapshot;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Path;

/** The input of a restore: the snapshot and the values it must match. */
record RestoreInput(SnapshotSource source, Expectations expectations) {
    /** Reads a full backup directly from its store. */
    static RestoreInput of(SelectedSnapshot backup) throws IOException, CommandFailedException {
        return new RestoreInput(backup.stream().orElseThrow(), backup.expectations());
    }

    static RestoreInput file(Path snapshot, Expectations expectations) {
        return new RestoreInput(new FileSource(snapshot), expectations);
    }
}
