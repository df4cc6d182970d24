package dev.rekindle.repository.copy;

import java.io.IOException;

/** A copy failed; nothing is visible at the destination. The message is for users. */
public final class CopyException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The category of a failure. The names are stable. */
    public enum Reason {
        /** No object, no manifest, or one that cannot be read. */
        SOURCE_INCOMPLETE,
        /** The source does not match its manifest. */
        SOURCE_DIFFERS,
        /** The copy would rename an encrypted object, which is bound to its name. */
        RENAMED,
        /** The signature of the source is bad, missing, or would be lost. */
        SIGNATURE
    }

    private final Reason reason;

    CopyException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** Returns the category of the failure. */
    public Reason reason() {
        return reason;
    }
}
