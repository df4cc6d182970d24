package dev.rekindle.localize;

import dev.rekindle.localize.decode.DecodedSource;
import dev.rekindle.localize.decode.UnpackedSource;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.request.Acceptance;
import dev.rekindle.localize.request.ExpectationCheck;
import dev.rekindle.localize.request.Progress;
import dev.rekindle.localize.source.HttpLimits;
import dev.rekindle.localize.source.HttpSource;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.localize.source.SnapshotStream;
import dev.rekindle.snapshot.RowPolicy;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.SnapshotScanner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * Checks that a snapshot can be restored from here, without writing anything: the source responds, the object has the
 * expected length, and its first bytes decode to the start of a snapshot. If no revision is expected, the snapshot has
 * never been inspected, so all of it is verified.
 *
 * @param bytes how many snapshot bytes were read
 * @param whole whether the whole snapshot was read
 */
record SnapshotTrial(long bytes, boolean whole) {
    private static final int BUFFER = 1 << 20;

    /** A trial fails after a minute without progress, because its caller waits less long than for a restore. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Two ranges of this size cover the first segment of an encrypted object. */
    private static final HttpLimits PREFIX_LIMITS = new HttpLimits(BUFFER, 1, HttpLimits.DEFAULT.stall(), TIMEOUT);

    private static final HttpLimits FULL_LIMITS = new HttpLimits(
            HttpLimits.DEFAULT.rangeBytes(), HttpLimits.DEFAULT.parallel(), HttpLimits.DEFAULT.stall(), TIMEOUT);

    /** Runs the trial. It fails with the same errors as a restore would. */
    static SnapshotTrial run(SnapshotSource source, Acceptance requirements, Progress progress)
            throws RestoreException, IOException, InterruptedException {
        boolean known = requirements.expectations().revision().isPresent();
        var check = new ExpectationCheck(requirements, source.describe());
        var scanner = new SnapshotScanner(new ScanOptions(requirements.trailer(), new RowPolicy.None()));
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER);
        long bytes = 0;
        progress.entered(Progress.Step.STREAM);
        try (SnapshotStream stream =
                limited(source, known ? PREFIX_LIMITS : FULL_LIMITS).open()) {
            check.checkSize(stream.size());
            while (!known || scanner.announcedLength().isEmpty()) {
                int count = stream.read(buffer.clear());
                if (count < 0) {
                    check.report(scanner.finish());
                    return new SnapshotTrial(bytes, true);
                }
                scanner.update(buffer.flip());
                bytes += count;
                progress.read(bytes, stream.size());
            }
        }
        check.checkSize(scanner.announcedLength());
        return new SnapshotTrial(bytes, false);
    }

    private static SnapshotSource limited(SnapshotSource source, HttpLimits limits) {
        return switch (source) {
            case HttpSource http -> http.withLimits(limits);
            case UnpackedSource packed -> new UnpackedSource(limited(packed.stored(), limits), packed.storedSha256());
            case DecodedSource decoded -> new DecodedSource(limited(decoded.stored(), limits), decoded.encoding());
            default -> source;
        };
    }
}
