package dev.rekindle.repository.encoding;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes the length and SHA-256 of a stream. */
public final class Sha256 {
    private final MessageDigest digest;
    private long size;

    /** Creates an empty digest. */
    public Sha256() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    /** Returns the digest of an array in hex. */
    public static String hexOf(byte[] bytes) {
        var digest = new Sha256();
        digest.update(ByteBuffer.wrap(bytes));
        return digest.hex();
    }

    /** Consumes the remaining bytes of the buffer. */
    public void update(ByteBuffer bytes) {
        size += bytes.remaining();
        digest.update(bytes);
    }

    long size() {
        return size;
    }

    /** Returns the digest in hex. Call it only once. */
    public String hex() {
        return HexFormat.of().formatHex(digest.digest());
    }
}
