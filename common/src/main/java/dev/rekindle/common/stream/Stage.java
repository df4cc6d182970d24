package dev.rekindle.common.stream;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Processes every byte in order, on its own thread. */
@FunctionalInterface
public interface Stage {
    /**
     * Processes the next bytes.
     *
     * @param bytes a separate view; must not be changed or retained
     * @param position the stream offset of the first byte
     */
    void accept(ByteBuffer bytes, long position) throws IOException;
}
