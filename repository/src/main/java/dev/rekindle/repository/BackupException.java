package dev.rekindle.repository;

import java.io.IOException;

/** A backup failed or cannot be trusted; nothing was published. The message is for users. */
public final class BackupException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The category of a failure. The names are stable. */
    public enum Reason {
        /** No member is eligible; the message gives the reason for each. */
        NO_MEMBER,
        /** The snapshot is older than the cluster's linearizable revision at the start. */
        STALE,
        /** The member streams something other than its own database. */
        SOURCE_INCONSISTENT,
        /** The members do not agree with the snapshot, or with each other. */
        MEMBERS_DIFFER,
        /** etcd has a CORRUPT alarm that names no member, and too few members match the snapshot. */
        CORRUPT_ALARM,
        /** The object in the store is not what was written. */
        STORE_DIFFERS,
        /** The calling thread was interrupted. */
        CANCELLED
    }

    private final Reason reason;

    public BackupException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public BackupException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** Returns the category of the failure. */
    public Reason reason() {
        return reason;
    }
}
