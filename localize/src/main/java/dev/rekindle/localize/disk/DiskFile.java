package dev.rekindle.localize.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/** An open regular file. One thread may write while another calls {@link #flush()}. */
public interface DiskFile extends AutoCloseable {
    /** Writes all remaining bytes of {@code source} at {@code position}; the file grows as needed. */
    void write(ByteBuffer source, long position) throws IOException;

    /** Reads until {@code target} is full or the file ends; returns the number of bytes, 0 at the end. */
    int read(ByteBuffer target, long position) throws IOException;

    /** Returns the file's length in bytes. */
    long size() throws IOException;

    /** Truncates the file to {@code size} bytes. A shorter file is unchanged. */
    void truncate(long size) throws IOException;

    /** Writes the data so far to disk and waits, so that the final sync has little to do. An error is fatal. */
    void flush() throws IOException;

    /**
     * Makes content and metadata durable. An error is fatal: after a failed fsync the kernel may have dropped the
     * pages.
     */
    void sync() throws IOException;

    @Override
    void close() throws IOException;
}
