package dev.rekindle.localize.disk;

import java.io.IOException;

/** An exclusive file lock, released by {@link #close()} or when the process exits. */
public interface DiskLock extends AutoCloseable {
    @Override
    void close() throws IOException;
}
