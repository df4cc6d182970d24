package dev.rekindle.snapshot;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Computes SHA-256 over a stream whose last 32 bytes may be the SHA-256 of the bytes before them. The end is not known
 * in advance, so the latest 32 bytes are always held back. Not thread-safe.
 */
final class BodyDigest {
    /** Bytes of a trailer. */
    static final int TRAILER = 32;

    private final MessageDigest digest;
    private final byte[] held = new byte[TRAILER];
    private int heldBytes;
    private long total;

    BodyDigest() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every Java platform has SHA-256", missing);
        }
    }

    /** Consumes the next bytes of the stream. */
    void update(ByteBuffer bytes) {
        total += bytes.remaining();
        int leaving = bytes.remaining() - (TRAILER - heldBytes);
        if (leaving > 0) {
            int ofHeld = Math.min(leaving, heldBytes);
            digest.update(held, 0, ofHeld);
            System.arraycopy(held, ofHeld, held, 0, heldBytes - ofHeld);
            heldBytes -= ofHeld;
            var body = bytes.duplicate();
            body.limit(body.position() + leaving - ofHeld);
            bytes.position(body.limit());
            digest.update(body);
        }
        int kept = bytes.remaining();
        bytes.get(held, heldBytes, kept);
        heldBytes += kept;
    }

    /** Returns the bytes consumed so far. */
    long total() {
        return total;
    }

    /** Returns the SHA-256 of all bytes so far. The stream may go on. */
    byte[] whole() {
        return copy().digest(Arrays.copyOf(held, heldBytes));
    }

    /** Ends the stream. */
    Result finish() {
        HexFormat hex = HexFormat.of();
        return new Result(hex.formatHex(whole()), hex.formatHex(copy().digest()), hex.formatHex(held, 0, heldBytes));
    }

    private MessageDigest copy() {
        try {
            return (MessageDigest) digest.clone();
        } catch (CloneNotSupportedException never) {
            throw new IllegalStateException("the JDK's SHA-256 can be cloned", never);
        }
    }

    /**
     * The digests of a stream, in lower-case hex.
     *
     * @param whole SHA-256 of all bytes
     * @param body SHA-256 of all but the last 32
     * @param last the last 32 bytes themselves, or all of a shorter stream
     */
    record Result(String whole, String body, String last) {}
}
