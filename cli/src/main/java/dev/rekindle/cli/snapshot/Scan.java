package dev.rekindle.cli.snapshot;

import dev.rekindle.cli.console.Console;
import dev.rekindle.snapshot.KeyCounts;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.snapshot.TrailerPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;

/** A verified snapshot's report and key counts, which may need a second pass over the file. */
record Scan(SnapshotReport report, KeyCounts keys) {
    /** Memory for rows, at 48 bytes each. Files that exceed it are read twice. */
    private static final long ROW_BUDGET_BYTES = 32L << 20;

    /** Verifies the file. */
    static Scan of(SnapshotFile file, Path path, TrailerPolicy trailer, Console console) throws IOException {
        try (var progress = console.progress("verifying " + path.getFileName())) {
            SnapshotReport report = file.scan(
                    ScanOptions.snapshot().trailer(trailer).collectingRows(ROW_BUDGET_BYTES),
                    (done, total) -> progress.update(done, OptionalLong.of(total)));
            if (report.liveKeys().isPresent() && report.statusKeys().isPresent()) {
                return new Scan(
                        report,
                        new KeyCounts(
                                report.liveKeys().getAsLong(),
                                report.statusKeys().getAsLong()));
            }
            progress.startPhase("counting keys of " + path.getFileName());
            return new Scan(report, file.keyCounts());
        }
    }
}
