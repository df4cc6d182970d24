package dev.rekindle.repository.encoding;

import com.google.crypto.tink.AccessesPartialKey;
import com.google.crypto.tink.hybrid.HpkePublicKey;
import dev.rekindle.common.text.UserInput;
import dev.rekindle.repository.encoding.EncodingException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Helpers for public and private key files. No message quotes their content. */
final class KeyFile {
    /** How Tink marks a private key in its JSON (KeyMaterialType of tink.proto). */
    static final String PRIVATE = "ASYMMETRIC_PRIVATE";

    private static final int MAX_BYTES = 64 << 10;
    private static final int ID_BYTES = 16;

    private KeyFile() {}

    static String read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new EncodingException(
                        Reason.BAD_KEY_FILE, file + " is larger than 64 KiB and so not a key file; check the path");
            }
            return UserInput.decode(bytes);
        } catch (NoSuchFileException e) {
            throw new EncodingException(Reason.BAD_KEY_FILE, file + ": there is no such key file; check the path", e);
        }
    }

    @AccessesPartialKey
    static String id(HpkePublicKey key) {
        return Sha256.hexOf(key.getPublicKeyBytes().toByteArray()).substring(0, 2 * ID_BYTES);
    }

    static EncodingException notAKey(String name, String kind) {
        return new EncodingException(
                Reason.BAD_KEY_FILE,
                name + " is not a " + kind
                        + " key of a recipient; use one from rekindle key generate (a Tink JSON keyset; "
                        + "PEM keys are for signatures)");
    }
}
