package dev.rekindle.repository.copy;

import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.SignatureCheck;

/**
 * A completed copy.
 *
 * @param manifest the manifest of the copy
 */
public record CopyResult(StoredObject stored, Manifest manifest, Proof proof, SignatureCheck sourceSignature) {

    /** How the data was verified during the copy. */
    public enum Proof {
        /** It is a valid snapshot that matches the manifest in digest, structure, revisions and hashes. */
        SNAPSHOT,
        /** Size and SHA-256 match the manifest. Encoded content is not inspected. */
        BYTES
    }
}
