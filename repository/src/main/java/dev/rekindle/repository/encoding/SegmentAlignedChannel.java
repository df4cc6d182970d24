package dev.rekindle.repository.encoding;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/**
 * Feeds Tink's encrypting channel from a direct buffer, in pieces that end one byte past a segment. The output is the
 * same, but faster: Tink encrypts these without copying, and the JDK then works in small steps that are soon compiled
 * to AES instructions. With heap arrays it processes a segment per call, which stays interpreted for gigabytes.
 */
final class SegmentAlignedChannel implements WritableByteChannel {
    private static final int SEGMENT_BYTES = 1 << 20;
    private static final int TAG_BYTES = 16;
    private static final int HEADER_BYTES = 40;

    private final WritableByteChannel encrypting;
    private final ByteBuffer piece = ByteBuffer.allocateDirect(SEGMENT_BYTES);

    SegmentAlignedChannel(WritableByteChannel encrypting) {
        this.encrypting = encrypting;
        piece.limit(SEGMENT_BYTES - TAG_BYTES - HEADER_BYTES + 1);
    }

    @Override
    public int write(ByteBuffer plain) throws IOException {
        int total = plain.remaining();
        while (plain.hasRemaining()) {
            int count = Math.min(plain.remaining(), piece.remaining());
            piece.put(plain.slice(plain.position(), count));
            plain.position(plain.position() + count);
            if (!piece.hasRemaining()) {
                encrypt();
            }
        }
        return total;
    }

    private void encrypt() throws IOException {
        piece.flip();
        while (piece.hasRemaining()) {
            encrypting.write(piece);
        }
        piece.clear().limit(SEGMENT_BYTES - TAG_BYTES);
    }

    @Override
    public boolean isOpen() {
        return encrypting.isOpen();
    }

    @Override
    public void close() throws IOException {
        encrypt();
        encrypting.close();
    }
}
