package dev.rekindle.repository.copy;

import dev.rekindle.repository.manifest.ManifestSigner;
import dev.rekindle.repository.manifest.ManifestVerifier;
import java.util.Optional;

/**
 * How a copy handles signatures. The source's signature cannot be reused, because the new manifest has another key and
 * version.
 */
public sealed interface CopySignature {

    /** Rejects a signed backup instead of silently dropping its signature. */
    record Refuse() implements CopySignature {}

    /** Leaves the copy unsigned. With a verifier, a bad source signature fails the copy. */
    record Drop(Optional<ManifestVerifier> verifier) implements CopySignature {}

    /** Verifies the source and signs the copy. If the verifier accepts unsigned manifests, these get signed too. */
    record Replace(ManifestVerifier verifier, ManifestSigner signer) implements CopySignature {}

    /** Signs the copy without verifying the source's signature, for callers that pin the manifest version. */
    record SignUnchecked(ManifestSigner signer) implements CopySignature {}

    /** Returns what fits the keys of two destinations, for callers that pin the manifest version. */
    static CopySignature of(Optional<ManifestVerifier> verifier, Optional<ManifestSigner> signer) {
        if (signer.isEmpty()) {
            return new Drop(verifier);
        }
        return verifier.isPresent() ? new Replace(verifier.get(), signer.get()) : new SignUnchecked(signer.get());
    }

    /** Returns the verifier for the source. */
    default Optional<ManifestVerifier> checkedBy() {
        return switch (this) {
            case Refuse(), SignUnchecked _ -> Optional.empty();
            case Drop(Optional<ManifestVerifier> verifier) -> verifier;
            case Replace replace -> Optional.of(replace.verifier());
        };
    }

    /** Returns the signer for the copy. */
    default Optional<ManifestSigner> signedBy() {
        return switch (this) {
            case Refuse(), Drop _ -> Optional.empty();
            case Replace replace -> Optional.of(replace.signer());
            case SignUnchecked(ManifestSigner signer) -> Optional.of(signer);
        };
    }
}
