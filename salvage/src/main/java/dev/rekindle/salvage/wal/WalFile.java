package dev.rekindle.salvage.wal;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** One segment of a WAL, read through a window. It is never written. Not thread-safe. */
final class WalFile implements Closeable {
    private static final int WINDOW_BYTES = 128 << 10;
    private static final byte[] ZEROS = new byte[WINDOW_BYTES];

    private final Path path;
    private final FileChannel channel;
    private final long size;
    private byte[] window = new byte[0];
    private long windowStart;

    WalFile(Path path) throws IOException {
        this.path = path;
        this.size = Files.size(path);
        this.channel = FileChannel.open(path);
    }

    String name() {
        return String.valueOf(path.getFileName());
    }

    long size() {
        return size;
    }

    /** Returns bytes that are within the file. They stay valid, because each window is a new array. */
    ByteString read(long offset, int length) throws IOException {
        int start = load(offset, length);
        return UnsafeByteOperations.unsafeWrap(window, start, length);
    }

    long readLong(long offset) throws IOException {
        int start = load(offset, Long.BYTES);
        return ByteBuffer.wrap(window).order(ByteOrder.LITTLE_ENDIAN).getLong(start);
    }

    /** Returns the offset of the next byte that is not zero, or the size. */
    long skipZeros(long offset) throws IOException {
        for (long at = offset; at < size; ) {
            int start = load(at, 1);
            int length = Math.min(window.length - start, ZEROS.length);
            int found = Arrays.mismatch(window, start, start + length, ZEROS, 0, length);
            if (found >= 0) {
                return at + found;
            }
            at += length;
        }
        return size;
    }

    private int load(long offset, int length) throws IOException {
        if (offset < windowStart || offset + length > windowStart + window.length) {
            // An aligned window also serves a reader that goes backwards.
            long start = offset - offset % (WINDOW_BYTES / 2);
            long end = Math.min(size, Math.max(start + WINDOW_BYTES, offset + length));
            ByteBuffer bytes = ByteBuffer.allocate((int) (end - start));
            while (bytes.hasRemaining()) {
                if (channel.read(bytes, start + bytes.position()) < 0) {
                    throw changed();
                }
            }
            window = bytes.array();
            windowStart = start;
        }
        return (int) (offset - windowStart);
    }

    IOException changed() {
        return new IOException(path + ": changed while it was read; stop etcd and whatever restarts it");
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
