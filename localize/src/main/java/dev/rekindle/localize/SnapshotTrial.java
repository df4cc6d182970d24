package dev.rekindle.localize;

import dev.rekindle.localize.decode.DecodedSource;
import dev.rekindle.localize.decode.UnpackedSource;
import dev.rekindle.localize.failure.RestoreException;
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
 * Reads as much of a snapshot as shows that it can be restored from here, and writes nothing: the source answers, the object has the expected length, and its
 * first bytes decode to the beginning of a snapshot. Where no revision is expected, nobody has looked into the snapshot yet, and all of it is proved.
 *
 * @param bytes that were read of the snapshot
 * @param whole whether that is all of it
 */
record SnapshotTrial(long bytes, boolean whole) {
    private static final int BUFFER = 1 << 20;

    /** Whoever waits for a trial waits less than a member's restore may: a minute without progress ends it. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** Two ranges of this hold the first segment of an encrypted object. */
    private static final HttpLimits BEGINNING = new HttpLimits(BUFFER, 1, HttpLimits.USUAL.stall(), PATIENCE);

    private static final HttpLimits ALL = new HttpLimits(
            HttpLimits.USUAL.rangeBytes(), HttpLimits.USUAL.parallel(), HttpLimits.USUAL.stall(), PATIENCE);

    /** Reads; any failure is the one that a restore would end with. */
    static SnapshotTrial run(SnapshotSource source, Acceptance acceptance, Progress progress)
            throws RestoreException, IOException, InterruptedException {
        boolean known = acceptance.expectations().revision().isPresent();
        var proof = new Proof(acceptance, source.describe());
        var scanner = new SnapshotScanner(new ScanOptions(acceptance.trailer(), new RowPolicy.None()));
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER);
        long bytes = 0;
        progress.entered(Progress.Step.STREAM);
        try (SnapshotStream stream = limited(source, known ? BEGINNING : ALL).open()) {
            proof.announced(stream.size());
            while (!known || scanner.announcedLength().isEmpty()) {
                int count = stream.read(buffer.clear());
                if (count < 0) {
                    proof.report(scanner.finish());
                    return new SnapshotTrial(bytes, true);
                }
                scanner.update(buffer.flip());
                bytes += count;
                progress.read(bytes, stream.size());
            }
        }
        proof.announced(scanner.announcedLength());
        return new SnapshotTrial(bytes, false);
    }

    private static SnapshotSource limited(SnapshotSource source, HttpLimits limits) {
        return switch (source) {
            case HttpSource http -> http.within(limits);
            case UnpackedSource packed -> new UnpackedSource(limited(packed.stored(), limits), packed.storedSha256());
            case DecodedSource decoded -> new DecodedSource(limited(decoded.stored(), limits), decoded.encoding());
            default -> source;
        };
    }
}
