package dev.rekindle.bbolt;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/**
 * A local file.
 *
 * <p>Uses positional reads instead of mmap. With a mapping, a shrinking file or failing disk raises SIGBUS, which kills
 * the JVM if it happens inside an intrinsic such as CRC-32C ({@code
 * docs/decisions/0004-read-bbolt-without-memory-mapping.md}).
 */
final class FileSource implements PositionalSource {
    private static final int WINDOW_BYTES = 128 << 10;

    /** So many reads in a row, each shortly after the one before, start a window. */
    private static final int MIN_RUN = 16;

    private final FileChannel channel;

    /** Holds the bytes from {@link #windowStart}. A walk through pages in file order needs a system call for each window. */
    private ByteBuffer window = ByteBuffer.allocate(0);

    private long windowStart;
    private long previous;
    private int run;

    FileSource(FileChannel channel) {
        this.channel = channel;
    }

    static FileSource open(Path path) throws IOException {
        return new FileSource(FileChannel.open(path, StandardOpenOption.READ));
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public byte[] read(long position, int length) throws IOException {
        var bytes = new byte[length];
        if (readAhead(position, bytes)) {
            return bytes;
        }
        int count = fill(ByteBuffer.wrap(bytes), position);
        return count == length ? bytes : Arrays.copyOf(bytes, count);
    }

    /** Returns whether the window had the bytes, or was moved there. */
    private synchronized boolean readAhead(long position, byte[] bytes) throws IOException {
        if (!covers(position, bytes.length)) {
            run = position >= previous && position - previous < WINDOW_BYTES / 4 ? Math.min(run + 1, MIN_RUN) : run / 2;
            if (run == MIN_RUN && bytes.length < WINDOW_BYTES / 4) {
                // Some CPUs copy from the page cache much faster to the start of a memory page.
                ByteBuffer next = window.isDirect()
                        ? window.clear()
                        : Arena.ofAuto().allocate(WINDOW_BYTES, 4096).asByteBuffer();
                window = ByteBuffer.allocate(0);
                window = next.limit(fill(next, position));
                windowStart = position;
            }
        }
        previous = position;
        if (!covers(position, bytes.length)) {
            return false;
        }
        window.get((int) (position - windowStart), bytes);
        return true;
    }

    private boolean covers(long position, int length) {
        return position >= windowStart && position - windowStart <= window.limit() - length;
    }

    /** Returns the number of bytes, which is lower if the file ends. */
    private int fill(ByteBuffer buffer, long position) throws IOException {
        for (int count = 0; count >= 0 && buffer.hasRemaining(); ) {
            count = channel.read(buffer, position + buffer.position());
        }
        return buffer.position();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
