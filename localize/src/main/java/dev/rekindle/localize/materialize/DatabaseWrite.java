package dev.rekindle.localize.materialize;

import java.nio.ByteBuffer;

/**
 * Bytes to write at one offset of the database file.
 *
 * @param bytes read-only; each call returns a separate buffer, positioned at its start
 */
public record DatabaseWrite(long offset, ByteBuffer bytes) {

    public DatabaseWrite {
        if (offset < 0 || !bytes.hasRemaining()) {
            throw new IllegalArgumentException("offset " + offset + ", " + bytes.remaining() + " bytes");
        }
        bytes = bytes.asReadOnlyBuffer();
    }

    @Override
    public ByteBuffer bytes() {
        return bytes.duplicate();
    }
}
