package dev.rekindle.repository.manifest;

/** The result of checking a manifest's signature. */
public sealed interface SignatureCheck {

    /** No verification key was given. */
    record NotChecked() implements SignatureCheck {}

    /**
     * The signature is valid.
     *
     * @param by {@link ManifestSignature#keyId() id} of the key
     */
    record Signed(String by) implements SignatureCheck {}

    /** There is no signature, and none is required. */
    record Unsigned() implements SignatureCheck {}

    /**
     * The manifest must not be trusted.
     *
     * @param reason for users: an unknown key, an altered manifest or a missing required signature
     */
    record BadSignature(String reason) implements SignatureCheck {}

    /** Returns whether the manifest may be used. */
    default boolean permits() {
        return switch (this) {
            case NotChecked _, Signed _, Unsigned _ -> true;
            case BadSignature _ -> false;
        };
    }
}
