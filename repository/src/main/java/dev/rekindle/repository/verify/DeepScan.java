package dev.rekindle.repository.verify;

import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.encoding.DataKey;
import dev.rekindle.repository.encoding.Decoding;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.snapshot.AlignedBuffers;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.snapshot.SnapshotScanner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.Optional;

/**
 * Reads and verifies every byte of a stored backup, as a restore does. The caller compares the result with the
 * manifest.
 */
public final class DeepScan {
    /** Memory for the rows of HashKV, which is not computed in one pass for a snapshot with more. */
    public static final long ROW_BUDGET_BYTES = 32L << 20;

    private static final int BUFFER_BYTES = 1 << 20;

    private DeepScan() {}

    /** Receives the decoded snapshot bytes in order. */
    @FunctionalInterface
    public interface Sink {
        /** Consumes the bytes. The buffer is reused afterwards. */
        void accept(ByteBuffer bytes) throws IOException;
    }

    /**
     * Scans the whole backup.
     *
     * @param key the decryption key, or empty if it is not encrypted
     * @throws dev.rekindle.bbolt.SnapshotCorruptException if the snapshot is invalid
     * @throws IOException if the store fails or the object cannot be decoded
     */
    public static SnapshotReport of(
            ObjectStore store, StoredObject object, Manifest manifest, Optional<DataKey> key, Sink sink)
            throws IOException {
        var scanner = new SnapshotScanner(ScanOptions.snapshot().collectingRows(ROW_BUDGET_BYTES));
        ByteBuffer buffer = AlignedBuffers.allocate(BUFFER_BYTES);
        try (ReadableByteChannel stored = store.read(object.key(), object.version(), ByteRange.ALL);
                ReadableByteChannel channel = Decoding.open(stored, manifest, key)) {
            while (channel.read(buffer) >= 0) {
                buffer.flip();
                sink.accept(buffer.asReadOnlyBuffer());
                scanner.update(buffer);
                buffer.clear();
            }
        }
        return scanner.finish();
    }
}
