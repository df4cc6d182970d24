package dev.rekindle.repository.manifest;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.NamedParameterSpec;
import java.util.Base64;

/** Signs manifests with one Ed25519 key. Thread-safe. */
public final class ManifestSigner {
    private static final String ALGORITHM = "Ed25519";

    private final PrivateKey key;
    private final PublicKey publicKey;
    private final String keyId;

    private ManifestSigner(PrivateKey key, PublicKey publicKey) {
        this.key = key;
        this.publicKey = publicKey;
        this.keyId = Ed25519Pem.keyId(publicKey);
    }

    /**
     * Loads an unencrypted PKCS#8 PEM key ({@code BEGIN PRIVATE KEY}). Fails with {@link ManifestException} if the file
     * has no such key, or {@link IOException} if it cannot be read.
     */
    public static ManifestSigner of(Path privateKeyPem) throws IOException {
        PrivateKey key = Ed25519Pem.privateKey(privateKeyPem);
        try {
            PublicKey belonging = publicKeyOf((EdECPrivateKey) key);
            var signer = new ManifestSigner(key, belonging);
            byte[] probe = {'p', 'r', 'o', 'b', 'e'};
            if (!ManifestVerifier.isValid(belonging, probe, signer.signatureOf(probe))) {
                throw new ManifestException(privateKeyPem + " contains a key whose public key could not be derived");
            }
            return signer;
        } catch (GeneralSecurityException e) {
            throw new ManifestException(privateKeyPem + " contains a private key that cannot sign", e);
        }
    }

    /** Returns the {@link ManifestSignature#keyId() ID} of the key. */
    public String keyId() {
        return keyId;
    }

    /** Returns the key that verifies its signatures. */
    public String publicKeyPem() {
        return "-----BEGIN PUBLIC KEY-----\n" + Base64.getEncoder().encodeToString(publicKey.getEncoded())
                + "\n-----END PUBLIC KEY-----\n";
    }

    /** Signs the stored bytes of a manifest, which are those of {@link ManifestJson#write}. */
    public ManifestSignature sign(byte[] manifest) {
        try {
            return new ManifestSignature(keyId, Base64.getEncoder().encodeToString(signatureOf(manifest)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("signing failed with a validated key", e);
        }
    }

    private byte[] signatureOf(byte[] bytes) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(ALGORITHM);
        signature.initSign(key);
        signature.update(bytes);
        return signature.sign();
    }

    /**
     * Derives the public key. The JDK does that only when it generates a pair, so the private key is supplied as the
     * random seed (RFC 8032 §5.1.5). {@link #of} verifies the result.
     */
    private static PublicKey publicKeyOf(EdECPrivateKey key) throws GeneralSecurityException {
        byte[] secret = key.getBytes().orElseThrow(() -> new GeneralSecurityException("the key is not extractable"));
        KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM);
        generator.initialize(NamedParameterSpec.ED25519, new FixedRandom(secret));
        return generator.generateKeyPair().getPublic();
    }

    @Override
    public String toString() {
        return "signer with key " + keyId;
    }

    /** Returns fixed bytes instead of random ones. */
    private static final class FixedRandom extends SecureRandom {
        private static final long serialVersionUID = 1L;
        private final byte[] bytes;

        FixedRandom(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public void nextBytes(byte[] target) {
            System.arraycopy(bytes, 0, target, 0, target.length);
        }
    }
}
