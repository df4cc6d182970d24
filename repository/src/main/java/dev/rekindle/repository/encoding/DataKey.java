package dev.rekindle.repository.encoding;

import com.google.crypto.tink.AccessesPartialKey;
import com.google.crypto.tink.Aead;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.StreamingAead;
import com.google.crypto.tink.streamingaead.AesGcmHkdfStreamingKey;
import com.google.crypto.tink.streamingaead.PredefinedStreamingAeadParameters;
import com.google.crypto.tink.streamingaead.StreamingAeadConfig2026;
import com.google.crypto.tink.subtle.AesGcmJce;
import com.google.crypto.tink.util.SecretBytes;
import java.security.GeneralSecurityException;
import java.util.HexFormat;

/** The encryption key of a single object. {@code toString} hides it. */
public final class DataKey {
    static final int BYTES = 32;

    private final SecretBytes secret;

    private DataKey(SecretBytes secret) {
        this.secret = secret;
    }

    static DataKey generate() {
        return new DataKey(SecretBytes.randomBytes(BYTES));
    }

    /** Throws {@link IllegalArgumentException} unless the key has {@value #BYTES} bytes. */
    static DataKey of(byte[] secret) {
        if (secret.length != BYTES) {
            throw new IllegalArgumentException("a data key must have " + BYTES + " bytes, not " + secret.length);
        }
        return new DataKey(SecretBytes.copyFrom(secret, InsecureSecretKeyAccess.get()));
    }

    byte[] bytes() {
        return secret.toByteArray(InsecureSecretKeyAccess.get());
    }

    /** Returns the key as 64 hex digits. Use it only for a restore ticket. */
    public String hex() {
        return HexFormat.of().formatHex(bytes());
    }

    /** Returns AES-256-GCM, which puts a random 12-byte nonce before the ciphertext. */
    Aead aead() throws GeneralSecurityException {
        return new AesGcmJce(bytes());
    }

    @AccessesPartialKey
    StreamingAead streamingAead() {
        try {
            var key = AesGcmHkdfStreamingKey.create(PredefinedStreamingAeadParameters.AES256_GCM_HKDF_1MB, secret);
            KeysetHandle handle = KeysetHandle.newBuilder()
                    .addEntry(KeysetHandle.importKey(key).withRandomId().makePrimary())
                    .build();
            return handle.getPrimitive(StreamingAeadConfig2026.get(), StreamingAead.class);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES256_GCM_HKDF_1MB is not available in this JVM", e);
        }
    }

    @Override
    public String toString() {
        return "DataKey[" + BYTES + " bytes]";
    }
}
