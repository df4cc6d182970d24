package dev.rekindle.repository.encoding;

import com.google.crypto.tink.HybridDecrypt;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.KeyStatus;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.TinkJsonProtoKeysetFormat;
import com.google.crypto.tink.hybrid.HpkePrivateKey;
import com.google.crypto.tink.hybrid.HybridConfig2026;
import dev.rekindle.common.keys.KeyPairText;
import dev.rekindle.repository.encoding.EncodingException.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;

/**
 * The private keys of one recipient: a Tink JSON keyset with one HPKE key, or several after a rotation. {@code
 * toString} shows only the IDs.
 */
public final class PrivateKeys {
    private final KeysetHandle handle;
    private final List<String> ids;

    private PrivateKeys(KeysetHandle handle, List<String> ids) {
        this.handle = handle;
        this.ids = List.copyOf(ids);
    }

    /** Generates a key: X25519 with HKDF-SHA-256 and AES-256-GCM (RFC 9180). */
    public static PrivateKeys generate() {
        try {
            return parse(KeyPairText.forEncryption().privateKey(), "the generated key");
        } catch (EncodingException e) {
            throw new IllegalStateException("HPKE is not available in this JVM", e);
        }
    }

    /** Reads a private key file. */
    public static PrivateKeys read(Path file) throws IOException {
        return parse(KeyFile.read(file), file.toString());
    }

    /** Parses private keys. {@code name} identifies their source in error messages. */
    public static PrivateKeys parse(String json, String name) throws EncodingException {
        try {
            return of(
                    TinkJsonProtoKeysetFormat.parseKeyset(json, HybridConfig2026.get(), InsecureSecretKeyAccess.get()),
                    name);
        } catch (GeneralSecurityException e) {
            // The cause may quote the file.
            throw KeyFile.notAKey(name, "private");
        }
    }

    private static PrivateKeys of(KeysetHandle handle, String name) throws EncodingException {
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < handle.size(); i++) {
            KeysetHandle.Entry entry = handle.getAt(i);
            if (!(entry.getKey() instanceof HpkePrivateKey key)) {
                throw KeyFile.notAKey(name, "private");
            }
            if (entry.getStatus() == KeyStatus.ENABLED) {
                ids.add(KeyFile.id(key.getPublicKey()));
            }
        }
        return new PrivateKeys(handle, ids);
    }

    /** Returns the {@link RecipientKey#id()} of each key. */
    public List<String> ids() {
        return ids;
    }

    /** Returns the public key of the primary key. */
    public RecipientKey publicKey() {
        try {
            return RecipientKey.of(handle.getPublicKeysetHandle(), "the public key");
        } catch (GeneralSecurityException | EncodingException e) {
            throw new IllegalStateException("cannot derive the public key", e);
        }
    }

    /** Serializes for {@link #parse}. The result is a secret that decrypts all of this recipient's backups. */
    public String json() {
        try {
            return TinkJsonProtoKeysetFormat.serializeKeyset(
                    handle, HybridConfig2026.get(), InsecureSecretKeyAccess.get());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a private key could not be written", e);
        }
    }

    DataKey unwrap(byte[] wrapped, AssociatedData meaning) throws EncodingException {
        try {
            return DataKey.of(handle.getPrimitive(HybridConfig2026.get(), HybridDecrypt.class)
                    .decrypt(wrapped, meaning.bytes()));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new EncodingException(
                    Reason.KEY_DAMAGED,
                    "the data key that was wrapped for " + ids
                            + " cannot be unwrapped: the manifest is damaged, or the "
                            + "wrapped key belongs to another object",
                    e);
        }
    }

    @Override
    public String toString() {
        return "PrivateKeys" + ids;
    }
}
