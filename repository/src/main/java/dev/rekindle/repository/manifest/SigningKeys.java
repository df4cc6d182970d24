package dev.rekindle.repository.manifest;

import dev.rekindle.common.keys.KeyPairText;
import java.io.IOException;
import java.nio.file.Path;

/**
 * An Ed25519 key pair in the PEM format of {@link ManifestSigner} and {@link ManifestVerifier}. {@code toString} shows
 * only the ID.
 *
 * @param id the {@link ManifestSignature#keyId()}
 * @param privatePem the secret signing key
 */
public record SigningKeys(String id, String privatePem, String publicPem) {
    /** Generates a key pair. */
    public static SigningKeys generate() {
        KeyPairText pair = KeyPairText.forSigning();
        try {
            return new SigningKeys(
                    Ed25519Pem.keyId(Ed25519Pem.publicKey(pair.publicKey(), Path.of("generated"))),
                    pair.privateKey(),
                    pair.publicKey());
        } catch (IOException e) {
            throw new IllegalStateException("Ed25519 is not available", e);
        }
    }

    @Override
    public String toString() {
        return "SigningKeys[" + id + "]";
    }
}
