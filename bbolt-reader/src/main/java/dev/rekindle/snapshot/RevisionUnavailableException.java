package dev.rekindle.snapshot;

import java.io.Serial;

/**
 * Signals that a valid snapshot does not contain the requested revision. Corresponds to etcd's {@code ErrCompacted} and
 * {@code ErrFutureRev} (etcd {@code server/storage/mvcc/kvstore.go}).
 */
public final class RevisionUnavailableException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    private RevisionUnavailableException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    static RevisionUnavailableException compacted(String what, long asked, long compacted) {
        return new RevisionUnavailableException(
                Reason.COMPACTED,
                what + " " + asked + " is compacted: the snapshot keeps history from revision " + compacted
                        + " on; ask for that one or a later one");
    }

    static RevisionUnavailableException future(String what, long asked, long current) {
        return new RevisionUnavailableException(
                Reason.FUTURE,
                what + " " + asked + " is later than the snapshot, which ends at revision " + current
                        + "; ask for that one or an earlier one, or take a newer snapshot");
    }

    /** Returns why the revision is unavailable. */
    public Reason reason() {
        return reason;
    }

    /** Why a revision is unavailable. */
    public enum Reason {
        /** A compaction has removed it. */
        COMPACTED,
        /** The snapshot was taken earlier. */
        FUTURE
    }
}
