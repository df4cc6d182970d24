package dev.rekindle.repository.select;

import java.io.IOException;
import java.util.List;

/** Nothing was selected. The message gives the cause alone: each program adds its own reason and advice. */
public final class RefusalException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Why nothing was selected. */
    public enum Kind {
        /** The named object does not exist. */
        NOT_FOUND,
        /** The named object has no manifest. */
        NO_MANIFEST,
        /** The named backup is not signed as required. */
        BAD_SIGNATURE,
        /** The named backup does not match its manifest. */
        INCOMPLETE,
        /** There is no usable backup, or none that is old enough. */
        NO_BACKUP,
        /** The only backups are suspect. */
        ONLY_SUSPECTS,
        TWO_ETCDS,
        /** etcd lost its data, or was restored to an earlier state without a record. */
        WENT_BACK,
        /** The state is from a restore that was undone. */
        UNDONE,
        /** There is no change log, or the point is outside it or in a gap. */
        NOT_RECORDED,
        /** The time is after the end of an unbroken log. Its etcd may be quiet, or a segment may be on its way. */
        AFTER_THE_END,
        /** Several timelines have the point, or the logs are of several etcds. */
        SEVERAL_TIMELINES,
        /** A build found damage, and no other backup or log has the point. */
        DAMAGED
    }

    private final Kind kind;
    private final transient List<Candidate> candidates;

    RefusalException(Kind kind, String message, List<Candidate> candidates) {
        super(message);
        this.kind = kind;
        this.candidates = candidates.stream().distinct().toList();
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the states to choose from, the likeliest first. After a doubt, the last is the one that was refused. */
    public List<Candidate> candidates() {
        return candidates;
    }
}
