package dev.rekindle.drill;

import dev.rekindle.drill.check.DrillStep;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.ScanProgress;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.source.Replay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A user's snapshot file.
 *
 * @param name the display name
 * @param recorded the values from its manifest, if it has one
 */
public record UserSnapshotFile(String name, Path file, Expectations recorded) implements UserSnapshot {
    /** Creates a plain local copy of a snapshot that is compressed or stored without a manifest. */
    public static UserSnapshotFile fetched(String name, SnapshotSource source, Path dir, Expectations recorded)
            throws RestoreException, IOException, InterruptedException {
        Path copy = dir.resolve("copy.db");
        Replay.download(source, copy);
        return new UserSnapshotFile(name, copy, recorded);
    }

    @Override
    public String subject() {
        return "the snapshot " + name;
    }

    @Override
    public List<DrillStep> lookupSteps() {
        return List.of();
    }

    @Override
    public String scanClaim() {
        return "the snapshot is valid";
    }

    @Override
    public SnapshotReport scan() throws IOException {
        try (SnapshotFile snapshot = SnapshotFile.open(file)) {
            return snapshot.scan(ScanOptions.snapshot(), ScanProgress.SILENT);
        }
    }

    @Override
    public String restoreClaim() {
        return "it is verified again and restored";
    }

    @Override
    public RestoreInput restoreInput() {
        return RestoreInput.file(file, recorded);
    }

    @Override
    public List<Fact> identity() {
        return List.of();
    }

    @Override
    public void close() {
        // Nothing stays open between steps.
    }
}
