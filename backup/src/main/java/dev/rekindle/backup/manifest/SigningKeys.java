package dev.rekindle.backup.manifest;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Base64;

/**
 * An Ed25519 key pair in the PEM format of {@link ManifestSigner} and {@link ManifestVerifier}. {@code toString} shows
 * only the ID.
 *
 * @param id the {@link ManifestSignature#keyId()}
 * @param privatePem the secret signing key
 */
public record SigningKeys(String id, String privatePem, String publicPem) {
    private static final int LINE = 64;

    /** Generates a key pair. */
    public static SigningKeys generate() {
        try {
            KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
            return new SigningKeys(
                    Ed25519Pem.keyId(pair.getPublic()),
                    pem("PRIVATE KEY", pair.getPrivate().getEncoded()),
                    pem("PUBLIC KEY", pair.getPublic().getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Ed25519 is not available", e);
        }
    }

    private static String pem(String kind, byte[] der) {
        String body = Base64.getMimeEncoder(LINE, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + kind + "-----\n" + body + "\n-----END " + kind + "-----\n";
    }

    @Override
    public String toString() {
        return "SigningKeys[" + id + "]";
    }
}
