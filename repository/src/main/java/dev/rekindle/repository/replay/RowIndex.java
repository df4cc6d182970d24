package dev.rekindle.repository.replay;

import dev.rekindle.bbolt.Crc32cCombiner;
import dev.rekindle.common.files.LocalFiles;
import dev.rekindle.snapshot.HashKv;
import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;
import java.util.zip.CRC32C;

/**
 * A scratch file with the CRC of each row and the number of the row that it replaces. It yields the live rows and HashKV at any
 * revision, with a bit of memory per row. Rows count from 1. Not thread-safe.
 */
final class RowIndex implements Closeable {
    static final int ROW_BYTES = Long.BYTES + 3 * Integer.BYTES + 1;

    private interface Visitor {
        void visit(int row, long revision, int replaced, int crc, int length, boolean deletion);
    }

    private final FileChannel file;
    private final ByteBuffer buffer = ByteBuffer.allocate(ROW_BYTES << 13);
    private byte[] copy = new byte[0];
    private int rows;

    RowIndex(Path directory) throws IOException {
        file = FileChannel.open(
                LocalFiles.createTempFile(directory, ".rows-", ""),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** Returns the number of the row that is added next. */
    int next() {
        return Math.incrementExact(rows);
    }

    /** Adds a row, which replaces the live row of its key, or 0. */
    void add(StoredRow row, int replaced) throws IOException {
        int keyLength = (int) row.key().byteSize();
        int length = Math.toIntExact(keyLength + row.value().byteSize());
        if (length > copy.length) {
            copy = new byte[length];
        }
        MemorySegment.copy(row.key(), ValueLayout.JAVA_BYTE, 0, copy, 0, keyLength);
        MemorySegment.copy(row.value(), ValueLayout.JAVA_BYTE, 0, copy, keyLength, length - keyLength);
        buffer.putLong(row.revision())
                .putInt(replaced)
                .putInt(crc(copy, length))
                .putInt(length)
                .put((byte) (row.isDeletion() ? 1 : 0));
        rows = next();
        if (!buffer.hasRemaining()) {
            flush();
        }
    }

    /** Returns the rows that a read at this revision sees. */
    BitSet liveAt(long last) throws IOException {
        var live = new BitSet();
        var ended = new BitSet();
        scan(last, (row, _, replaced, _, _, deletion) -> {
            live.set(row);
            ended.set(replaced);
            ended.set(deletion ? row : 0);
        });
        // Clearing bit by bit would search for the highest set one each time.
        live.andNot(ended);
        return live;
    }

    /** Returns whether the hash is that of all rows after its compaction, and these earlier ones. */
    boolean matches(HashKv expected, BitSet earlier) throws IOException {
        byte[] bucket = "key".getBytes(StandardCharsets.US_ASCII);
        int[] hash = {crc(bucket, bucket.length)};
        scan(expected.revision(), (row, revision, _, crc, length, _) -> {
            if (revision > expected.compactRevision() || earlier.get(row)) {
                hash[0] = Crc32cCombiner.combine(hash[0], crc, length);
            }
        });
        return Integer.toUnsignedLong(hash[0]) == expected.hash();
    }

    private void scan(long last, Visitor visitor) throws IOException {
        flush();
        ByteBuffer in = ByteBuffer.allocate(buffer.capacity()).flip();
        for (int row = 0; row < rows; row++) {
            if (in.remaining() < ROW_BYTES) {
                file.read(in.clear(), (long) row * ROW_BYTES);
                in.flip();
            }
            long revision = in.getLong();
            if (revision > last) {
                return;
            }
            visitor.visit(row + 1, revision, in.getInt(), in.getInt(), in.getInt(), in.get() != 0);
        }
    }

    private void flush() throws IOException {
        BulkLoader.write(file, buffer.flip());
        buffer.clear();
    }

    private static int crc(byte[] bytes, int length) {
        var crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
