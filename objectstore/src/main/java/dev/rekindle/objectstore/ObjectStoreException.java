package dev.rekindle.objectstore;

import java.io.IOException;

/** A failed store operation. The message is for users and contains no credentials. */
public final class ObjectStoreException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The category of a failure. The names are stable. */
    public enum Kind {
        /** The key already exists; its object is unchanged. */
        ALREADY_EXISTS,
        /** No object at this key, or no such bucket or directory. */
        NOT_FOUND,
        /** The object has another version. */
        CHANGED,
        /** The range starts past the end of the object. */
        INVALID_RANGE,
        /** The store rejects the credentials or the operation. */
        DENIED,
        /** No space left, or a quota is used up. */
        NO_SPACE,
        /** The store could not be reached or failed; trying again may help. */
        UNAVAILABLE,
        /** The store does not support the operation, e.g. create-only writes. */
        UNSUPPORTED,
        /** The calling thread was interrupted. */
        INTERRUPTED,
        /** The object may or may not have been published; check with a head request. */
        OUTCOME_UNKNOWN
    }

    private final Kind kind;

    /** Creates an exception. The message names the problem, the location and the next step. */
    public ObjectStoreException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** Creates an exception without a cause. */
    public ObjectStoreException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /** Returns the category of the failure. */
    public Kind kind() {
        return kind;
    }
}
