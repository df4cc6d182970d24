package dev.rekindle.localize.decode;

import dev.rekindle.localize.source.SnapshotStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serial;
import java.nio.ByteBuffer;

/** Adapts a stored object for the JDK's decoders. Source errors pass through them as a {@link FailedException}. */
final class SourceInputStream extends InputStream {
    private final SnapshotStream stored;
    private final byte[] one = new byte[1];

    /** Wraps an error of the source, as opposed to damage in the packed file. */
    static final class FailedException extends IOException {
        @Serial
        private static final long serialVersionUID = 1L;

        FailedException(Exception cause) {
            super(cause);
        }
    }

    SourceInputStream(SnapshotStream stored) {
        this.stored = stored;
    }

    @Override
    public int read() throws IOException {
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        try {
            return length == 0
                    ? 0
                    : stored.read(ByteBuffer.wrap(target, offset, length).slice());
        } catch (Exception e) {
            throw new FailedException(e);
        }
    }

    @Override
    public void close() throws IOException {
        stored.close();
    }
}
