package dev.rekindle.localize.source;

import dev.rekindle.localize.failure.RestoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/** The bytes of one snapshot, in order. Not thread-safe. */
public interface SnapshotStream extends AutoCloseable {
    /** Returns the total length in bytes, if the source knows it in advance. */
    OptionalLong size();

    /**
     * Reads the available bytes, at least one, into {@code target}. Returns their count, or −1 at the end. Throws if
     * the data ends before {@link #size()}.
     */
    int read(ByteBuffer target) throws RestoreException, IOException, InterruptedException;

    @Override
    void close() throws IOException;
}
