package dev.rekindle.cli.snapshot;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.localize.source.SnapshotStream;
import dev.rekindle.repository.verify.DeepScan;
import dev.rekindle.snapshot.AlignedBuffers;
import dev.rekindle.snapshot.KeyCounts;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.snapshot.SnapshotScanner;
import dev.rekindle.snapshot.TrailerPolicy;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/** A verified snapshot's report and key counts, which may need a second pass over the file. */
record Scan(SnapshotReport report, KeyCounts keys) {

    private static final int BUFFER_BYTES = 256 << 10;

    /** Verifies the file. */
    static Scan of(SnapshotFile file, Path path, TrailerPolicy trailer, Console console) throws IOException {
        try (var progress = console.progress("verifying " + path.getFileName())) {
            SnapshotReport report = file.scan(
                    ScanOptions.snapshot().trailer(trailer).collectingRows(DeepScan.ROW_BUDGET_BYTES),
                    (done, total) -> progress.update(done, OptionalLong.of(total)));
            Optional<Scan> counted = counted(report);
            if (counted.isPresent()) {
                return counted.get();
            }
            progress.startPhase("counting keys of " + path.getFileName());
            return new Scan(report, file.keyCounts());
        }
    }

    /** Verifies a pipe. It cannot be read twice, so its rows may take a good part of the heap. */
    static Scan of(SnapshotSource source, TrailerPolicy trailer, Console console) throws Exception {
        var scanner = new SnapshotScanner(ScanOptions.snapshot()
                .trailer(trailer)
                .collectingRows(Runtime.getRuntime().maxMemory() / 4));
        ByteBuffer buffer = AlignedBuffers.allocate(BUFFER_BYTES);
        try (var progress = console.progress("verifying " + source.describe());
                SnapshotStream stream = source.open()) {
            long done = 0;
            while (stream.read(buffer.clear()) >= 0) {
                done += buffer.position();
                scanner.update(buffer.flip());
                progress.update(done, scanner.announcedLength());
            }
        }
        return counted(scanner.finish())
                .orElseThrow(() -> ErrorReport.of(
                                ExitCode.ENVIRONMENT,
                                "OutOfMemory",
                                source.describe()
                                        + ": the snapshot is valid, but has too many keys to count in one pass; save it to a file, or increase the heap, for example with JAVA_TOOL_OPTIONS=-Xmx4g")
                        .asException());
    }

    private static Optional<Scan> counted(SnapshotReport report) {
        return report.liveKeys().isPresent() && report.statusKeys().isPresent()
                ? Optional.of(new Scan(
                        report,
                        new KeyCounts(
                                report.liveKeys().getAsLong(),
                                report.statusKeys().getAsLong())))
                : Optional.empty();
    }
}
