package dev.rekindle.repository.manifest;

import dev.rekindle.repository.manifest.SignatureCheck.BadSignature;
import dev.rekindle.repository.manifest.SignatureCheck.Signed;
import dev.rekindle.repository.manifest.SignatureCheck.Unsigned;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Verifies manifest signatures against trusted public keys. Thread-safe. */
public final class ManifestVerifier {
    private final Map<String, PublicKey> keys;
    private final Demand demand;

    /** How unsigned manifests are handled. */
    public enum Demand {
        /** Rejected. Only this mode is secure, because anyone who can write to the store can delete a signature. */
        REQUIRED,
        /** Accepted and reported as unsigned, for stores with older unsigned backups. */
        IF_PRESENT
    }

    private ManifestVerifier(Map<String, PublicKey> keys, Demand demand) {
        this.keys = Map.copyOf(keys);
        this.demand = demand;
    }

    /**
     * Loads one public key from each PEM file (SubjectPublicKeyInfo, {@code BEGIN PUBLIC KEY}); several keys allow
     * rotation. Fails with {@link ManifestException} if a file has no such key, or {@link IOException} if it cannot be
     * read.
     */
    public static ManifestVerifier of(Collection<Path> publicKeyPems, Demand demand) throws IOException {
        return of(publicKeyPems, List.of(), demand);
    }

    /** Also trusts keys that are given as PEM text. */
    public static ManifestVerifier of(Collection<Path> files, Collection<String> texts, Demand demand)
            throws IOException {
        if (files.isEmpty() && texts.isEmpty()) {
            throw new IllegalArgumentException("specify at least one public key to verify signatures");
        }
        var keys = new HashMap<String, PublicKey>();
        for (Path file : files) {
            PublicKey key = Ed25519Pem.publicKey(file);
            keys.put(Ed25519Pem.keyId(key), key);
        }
        for (String text : texts) {
            PublicKey key = Ed25519Pem.publicKey(text, Path.of("verify.pub"));
            keys.put(Ed25519Pem.keyId(key), key);
        }
        return new ManifestVerifier(keys, demand);
    }

    /**
     * Checks a manifest's signature.
     *
     * @param manifest the stored bytes
     * @param signature the content of the signature file, if any
     * @param name identifies the manifest in messages
     */
    public SignatureCheck check(byte[] manifest, Optional<byte[]> signature, String name) {
        if (signature.isEmpty()) {
            return demand == Demand.REQUIRED
                    ? new BadSignature(name + " has no signature, and one is required")
                    : new Unsigned();
        }
        ManifestSignature claimed;
        try {
            claimed = ManifestSignature.read(signature.get(), "the signature of " + name);
        } catch (ManifestException e) {
            return new BadSignature(String.valueOf(e.getMessage()));
        }
        PublicKey key = keys.get(claimed.keyId());
        if (key == null) {
            return new BadSignature(name + " is signed by a key that is not trusted: expected one of "
                    + String.join(", ", new TreeSet<>(keys.keySet())) + ", found " + claimed.keyId());
        }
        return isValid(key, manifest, claimed.bytes())
                ? new Signed(claimed.keyId())
                : new BadSignature(name + " was altered after key " + claimed.keyId()
                        + " signed it, or the signature is forged; do not trust it");
    }

    /** Returns a verifier with the same keys that rejects what is unsigned. */
    public ManifestVerifier required() {
        return new ManifestVerifier(keys, Demand.REQUIRED);
    }

    /** Checks a manifest and throws {@link ManifestException} for a bad signature. */
    public SignatureCheck require(byte[] manifest, Optional<byte[]> signature, String name) throws ManifestException {
        SignatureCheck check = check(manifest, signature, name);
        if (check instanceof BadSignature bad) {
            throw new ManifestException(bad.reason());
        }
        return check;
    }

    static boolean isValid(PublicKey key, byte[] bytes, byte[] signature) {
        try {
            Signature verifier = Signature.getInstance("Ed25519");
            verifier.initVerify(key);
            verifier.update(bytes);
            return verifier.verify(signature);
        } catch (SignatureException e) {
            return false;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Ed25519 is not available", e);
        }
    }
}
