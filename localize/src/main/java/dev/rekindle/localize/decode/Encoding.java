package dev.rekindle.localize.decode;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/**
 * How a snapshot is encoded in a stored object.
 *
 * @param compression applied before any encryption
 * @param encryption the outermost layer, if any
 * @param storedSize the object's size in bytes, if known
 * @param storedSha256 the object's digest as 64 hexadecimal digits, if known
 * @param plainSize the snapshot's size in bytes; no more is ever returned
 */
public record Encoding(
        Compression compression,
        Optional<Encryption> encryption,
        OptionalLong storedSize,
        Optional<String> storedSha256,
        long plainSize) {
    private static final Pattern SHA256 = Pattern.compile("[0-9a-fA-F]{64}");

    /** Rejects invalid sizes and digests. */
    public Encoding {
        if (plainSize < 0) {
            throw new IllegalArgumentException("size: must not be negative");
        }
        if (storedSize.isPresent() && storedSize.getAsLong() < 0) {
            throw new IllegalArgumentException("stored-size: must not be negative");
        }
        if (storedSha256.isPresent() && !SHA256.matcher(storedSha256.get()).matches()) {
            throw new IllegalArgumentException("stored-sha256: expected 64 hexadecimal digits");
        }
        storedSha256 = storedSha256.map(digits -> digits.toLowerCase(Locale.ROOT));
    }

    /** The compression format. */
    public enum Compression {
        /** Uncompressed. */
        NONE,
        /** Concatenated gzip members. */
        GZIP
    }

    /**
     * The parameters that decrypt the object. {@code toString} shows only the algorithm.
     *
     * @param dataKey unique to this object
     * @param associatedData bound to the object when it was written; not a secret
     */
    public record Encryption(SecretKey dataKey, String associatedData) {
        private static final Pattern KEY = Pattern.compile("[0-9a-fA-F]{64}");

        /** Parses a hexadecimal key, which never appears in a message. */
        public static Encryption of(String dataKeyHex, String associatedData) {
            if (!KEY.matcher(dataKeyHex).matches()) {
                throw new IllegalArgumentException("data-key: expected 64 hexadecimal digits");
            }
            return new Encryption(new SecretKeySpec(HexFormat.of().parseHex(dataKeyHex), "Generic"), associatedData);
        }

        byte[] associatedBytes() {
            return associatedData.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public String toString() {
            return "Encryption[aes256-gcm-hkdf-1mb]";
        }
    }
}
