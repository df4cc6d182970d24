package dev.rekindle.localize.source;

import dev.rekindle.localize.failure.RestoreException;
import java.io.IOException;

/** The location of a snapshot. Nothing is opened before {@link #open()}. */
public interface SnapshotSource {
    /**
     * Opens the source at its first byte. The caller closes the stream.
     *
     * @throws RestoreException if the source does not exist, denies access, or cannot be reached before the deadline
     * @throws IOException if a local read fails
     */
    SnapshotStream open() throws RestoreException, IOException, InterruptedException;

    /** Returns a name for messages and logs: a path, or a URL without its query. Never contains a secret. */
    String describe();
}
