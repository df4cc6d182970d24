package dev.rekindle.repository.encoding;

import java.io.IOException;

/** An encoded object or its key cannot be used. The message is for users and contains no key. */
public final class EncodingException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The category of a failure. The names are stable. */
    public enum Reason {
        /** The object is encrypted, and no private key was given. */
        KEY_MISSING,
        /** None of the given keys belongs to a recipient of the object. */
        NOT_A_RECIPIENT,
        /** The data key cannot be unwrapped: it is damaged or belongs to another object. */
        KEY_DAMAGED,
        /** A key file is missing or invalid. */
        BAD_KEY_FILE,
        /** The associated data does not match the manifest. */
        MEANING_DIFFERS,
        /** The object is corrupt or cannot be decoded. */
        OBJECT_DAMAGED
    }

    private final Reason reason;

    EncodingException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    EncodingException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** Returns the category of the failure. */
    public Reason reason() {
        return reason;
    }
}
