package dev.rekindle.repository.encoding;

import com.google.crypto.tink.HybridEncrypt;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.TinkJsonProtoKeysetFormat;
import com.google.crypto.tink.hybrid.HpkePublicKey;
import com.google.crypto.tink.hybrid.HybridConfig2026;
import dev.rekindle.repository.encoding.EncodingException.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;

/** A recipient's public key, which wraps data keys: a Tink JSON keyset whose primary key is an HPKE key. */
public final class RecipientKey {
    private final KeysetHandle handle;
    private final String id;

    private RecipientKey(KeysetHandle handle, String id) {
        this.handle = handle;
        this.id = id;
    }

    /** Reads a public key file. */
    public static RecipientKey read(Path file) throws IOException {
        return parse(KeyFile.read(file), file.toString());
    }

    /** Parses a public key. {@code name} identifies its source in error messages. */
    public static RecipientKey parse(String json, String name) throws EncodingException {
        if (json.contains(KeyFile.PRIVATE)) {
            throw new EncodingException(
                    Reason.BAD_KEY_FILE,
                    name + " contains a private key, which a backup must not have; specify the matching public key");
        }
        try {
            return of(TinkJsonProtoKeysetFormat.parseKeysetWithoutSecret(json, HybridConfig2026.get()), name);
        } catch (GeneralSecurityException e) {
            // The cause may quote the file.
            throw KeyFile.notAKey(name, "public");
        }
    }

    static RecipientKey of(KeysetHandle handle, String name) throws EncodingException {
        if (handle.getPrimary().getKey() instanceof HpkePublicKey key) {
            return new RecipientKey(handle, KeyFile.id(key));
        }
        throw KeyFile.notAKey(name, "public");
    }

    /** Returns the first 32 hex digits of the public key's SHA-256. */
    public String id() {
        return id;
    }

    byte[] wrap(DataKey key, AssociatedData meaning) {
        try {
            return handle.getPrimitive(HybridConfig2026.get(), HybridEncrypt.class)
                    .encrypt(key.bytes(), meaning.bytes());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HPKE is not available in this JVM", e);
        }
    }

    /** Serializes for {@link #parse}. The result is not secret. */
    public String json() {
        try {
            return TinkJsonProtoKeysetFormat.serializeKeysetWithoutSecret(handle, HybridConfig2026.get());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a public key could not be written", e);
        }
    }

    @Override
    public String toString() {
        return "RecipientKey[" + id + "]";
    }
}
