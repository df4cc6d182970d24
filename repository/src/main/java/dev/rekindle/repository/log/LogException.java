package dev.rekindle.repository.log;

import java.io.IOException;

/** A change log cannot give what was asked for. The message is for users. */
public final class LogException extends IOException {

    private static final long serialVersionUID = 1L;

    /** The category of a failure. The names are stable. */
    public enum Reason {
        /** There is no log, or the time or revision is in a gap or outside the window. */
        NOT_RESTORABLE,
        /** Several timelines have the revision. */
        AMBIGUOUS,
        /** A segment is corrupt, out of place or not signed as required. */
        DAMAGED,
        /** The changes disagree with the base or with etcd's own hash. */
        MISMATCH,
        /** A newer release wrote the segment. */
        LATER_FORMAT
    }

    private final Reason reason;

    /** Creates an exception. The message names the cause and the next step. */
    public LogException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    static LogException damaged(SegmentId id, String why) {
        return new LogException(
                Reason.DAMAGED,
                "segment " + id.path() + " cannot be trusted: " + why
                        + "; restore a time before it, or after the next full backup");
    }

    /** Returns the category of the failure. */
    public Reason reason() {
        return reason;
    }
}
