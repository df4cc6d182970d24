package dev.rekindle.repository.manifest;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The encoding of a stored object. Compression is applied before encryption.
 *
 * @param compression {@value #GZIP}, if compressed
 */
public record StoredEncoding(Optional<String> compression, Optional<Encryption> encryption, Plain plain) {

    /** Concatenated gzip members (RFC 1952). */
    public static final String GZIP = "gzip";

    /** Tink's AES-GCM-HKDF streaming AEAD with the parameters of this name. */
    public static final String SCHEME = "AES256_GCM_HKDF_1MB";

    private static final Pattern SHA256 = Pattern.compile("[0-9a-f]{64}");

    public StoredEncoding {
        requireKnown("encoding.compression", GZIP, compression);
        if (compression.isEmpty() && encryption.isEmpty()) {
            throw new IllegalArgumentException("encoding has neither compression nor encryption");
        }
    }

    /**
     * The decryption parameters, except for the private key.
     *
     * @param scheme always {@value #SCHEME}
     * @param associatedData the text to which ciphertext and wrapped keys are bound
     * @param recipients each can decrypt the object alone
     */
    public record Encryption(String scheme, String associatedData, List<Recipient> recipients) {
        public Encryption {
            requireKnown("encoding.encryption.scheme", SCHEME, Optional.of(scheme));
            recipients = List.copyOf(recipients);
            if (recipients.isEmpty()) {
                throw new IllegalArgumentException("encoding.encryption.recipients is empty");
            }
        }
    }

    /**
     * The data key, readable by one recipient.
     *
     * @param keyId of the recipient's public key
     * @param wrappedKey HPKE cipher text, base64
     */
    public record Recipient(String keyId, String wrappedKey) {}

    /**
     * The decoded snapshot.
     *
     * @param size in bytes
     * @param sha256 64 hex digits
     */
    public record Plain(long size, String sha256) {
        public Plain {
            if (size < 1 || !SHA256.matcher(sha256).matches()) {
                throw new IllegalArgumentException(
                        "encoding.plain.size must be positive and encoding.plain.sha256 must have 64 lower-case hex digits");
            }
        }
    }

    private static void requireKnown(String field, String known, Optional<String> value) {
        if (value.isPresent() && !value.get().equals(known)) {
            throw new LaterFormatException(
                    field + " is not " + known + ", the only one that this version of rekindle reads; use a newer one");
        }
    }
}
