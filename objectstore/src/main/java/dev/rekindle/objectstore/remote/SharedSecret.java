package dev.rekindle.objectstore.remote;

import java.security.SecureRandom;
import java.util.Base64;

/** The key that signs requests: at least 32 bytes, shared by server and clients. {@code toString} hides it. */
public final class SharedSecret {
    private static final int MIN_BYTES = 32;

    private final byte[] bytes;

    private SharedSecret(byte[] bytes) {
        if (bytes.length < MIN_BYTES) {
            throw new IllegalArgumentException("the secret has " + bytes.length + " bytes, but needs " + MIN_BYTES);
        }
        this.bytes = bytes;
    }

    /** Generates a secret. */
    public static SharedSecret random() {
        byte[] bytes = new byte[MIN_BYTES];
        new SecureRandom().nextBytes(bytes);
        return new SharedSecret(bytes);
    }

    /**
     * Parses Base64. Throws {@link IllegalArgumentException}, without quoting the input, if it is invalid or too short.
     */
    public static SharedSecret parse(String base64) {
        try {
            return new SharedSecret(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the secret is not Base64 of " + MIN_BYTES + " bytes or more");
        }
    }

    /** Returns the secret in Base64, for storage. */
    public String base64() {
        return Base64.getEncoder().encodeToString(bytes);
    }

    byte[] bytes() {
        return bytes.clone();
    }

    @Override
    public String toString() {
        return "***";
    }
}
