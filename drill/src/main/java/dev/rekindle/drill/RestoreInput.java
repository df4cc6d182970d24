package dev.rekindle.drill;

import dev.rekindle.localize.request.Expectations;
import dev.rekindle.localize.source.FileSource;
import dev.rekindle.localize.source.SnapshotSource;
import java.nio.file.Path;

/** The input of a restore: the snapshot and the values it must match. */
record RestoreInput(SnapshotSource source, Expectations expectations) {
    static RestoreInput file(Path snapshot, Expectations expectations) {
        return new RestoreInput(new FileSource(snapshot), expectations);
    }
}
