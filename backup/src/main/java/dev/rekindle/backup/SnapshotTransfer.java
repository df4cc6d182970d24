package dev.rekindle.backup;

import dev.rekindle.etcd.SnapshotStream;
import dev.rekindle.repository.BackupException;
import dev.rekindle.repository.ChunkBroadcaster;
import dev.rekindle.repository.encoding.EncodedUpload;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.snapshot.SnapshotScanner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Streams a snapshot to the scanner and the upload. Hashing, page checks and writing each run on a thread and share the
 * same chunks without copying.
 */
final class SnapshotTransfer {
    private final SnapshotStream stream;
    private final SnapshotScanner scanner;
    private final EncodedUpload upload;
    private final LongSupplier spooled;
    private final BackupListener listener;

    /** {@code spooled} supplies the number of bytes spooled so far. */
    SnapshotTransfer(
            SnapshotStream stream,
            SnapshotScanner scanner,
            EncodedUpload upload,
            LongSupplier spooled,
            BackupListener listener) {
        this.stream = stream;
        this.scanner = scanner;
        this.upload = upload;
        this.spooled = spooled;
        this.listener = listener;
    }

    /** Reads the whole stream and returns the scan report. The caller completes or aborts the upload. */
    SnapshotReport run() throws IOException {
        long total = stream.totalBytes();
        ChunkBroadcaster.sendAll(
                stream::read,
                Map.of(
                        "backup-digest",
                        (bytes, _) -> scanner.updateDigest(bytes),
                        "backup-pages",
                        (bytes, _) -> scanPages(bytes),
                        "backup-upload",
                        (bytes, _) -> upload.write(bytes)),
                received -> listener.on(new BackupEvent.Received(received, total, spooled.getAsLong())));
        SnapshotReport report = scanner.finish();
        if (report.size() != total) {
            throw new IllegalStateException("the scanner saw " + report.size() + " of " + total + " bytes");
        }
        return report;
    }

    /** Scans pages and checks that the size in the meta pages equals the size that the member announced. */
    private void scanPages(ByteBuffer bytes) throws IOException {
        scanner.updatePages(bytes);
        OptionalLong expected = scanner.announcedLength();
        if (expected.isPresent() && expected.getAsLong() != stream.totalBytes()) {
            throw new BackupException(
                    BackupException.Reason.SOURCE_INCONSISTENT,
                    "the member announced " + stream.totalBytes() + " bytes, but its first page declares "
                            + expected.getAsLong() + "; the member is not streaming its own database");
        }
    }
}
