package dev.rekindle.localize.source;

import java.nio.ByteBuffer;

/** Consumes a response body in order, on one thread at a time. May block to apply backpressure. */
interface ByteSink {
    /** Consumes all remaining bytes. Throws if there are too many. */
    void accept(ByteBuffer bytes) throws TransientDownloadException, InterruptedException;
}
