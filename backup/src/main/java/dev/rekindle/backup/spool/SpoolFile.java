package dev.rekindle.backup.spool;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A FIFO in an unlinked file: one thread appends and another reads. */
final class SpoolFile implements Closeable {
    private final FileChannel channel;
    private long read;
    private volatile long written;

    private SpoolFile(FileChannel channel) {
        this.channel = channel;
    }

    /** Creates an owner-only file and unlinks it. */
    static SpoolFile in(Path directory) throws IOException {
        Path path = Files.createTempFile(directory, ".rekindle-", ".spool");
        try {
            return new SpoolFile(FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE));
        } finally {
            Files.delete(path);
        }
    }

    long written() {
        return written;
    }

    /** Appends all remaining bytes. On failure the buffer is unchanged. */
    void append(ByteBuffer bytes) throws IOException {
        ByteBuffer view = bytes.duplicate();
        long position = written;
        while (view.hasRemaining()) {
            position += channel.write(view, position);
        }
        bytes.position(bytes.limit());
        written = position;
    }

    /** Reads as many of the appended bytes as fit. */
    void read(ByteBuffer target) throws IOException {
        long available = written - read;
        target.limit((int) Math.min(target.limit(), target.position() + available));
        while (target.hasRemaining()) {
            int count = channel.read(target, read);
            if (count < 0) {
                throw new IOException("the spool file ends at " + read + " bytes of " + written);
            }
            read += count;
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
