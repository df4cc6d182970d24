package dev.rekindle.repository.log;

import java.io.IOException;
import java.util.Optional;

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

    /** The object that a replay cannot use: a segment, or else its base. */
    public record Damage(Optional<SegmentId> segment, String explanation) {}

    private final Reason reason;
    private final transient Optional<Damage> damage;

    /** Creates an exception. The message names the cause and the next step. */
    public LogException(Reason reason, String message) {
        super(message);
        this.reason = reason;
        this.damage = Optional.empty();
    }

    private LogException(Damage damage) {
        this(Reason.DAMAGED, damage, "restore a time before it, or after the next full backup");
    }

    private LogException(Reason reason, Damage damage, String advice) {
        super(damage.explanation() + "; " + advice);
        this.reason = reason;
        this.damage = Optional.of(damage);
    }

    static LogException damaged(SegmentId id, String why) {
        return new LogException(new Damage(Optional.of(id), "segment " + id.path() + " cannot be trusted: " + why));
    }

    static LogException laterFormat(SegmentId id, int format, int known) {
        String explanation =
                "segment " + id.path() + " has format " + format + ", and this version of rekindle reads " + known;
        return new LogException(Reason.LATER_FORMAT, new Damage(Optional.of(id), explanation), "use a newer one");
    }

    /** Reports a full backup that does not match its manifest. */
    public static LogException damagedBase(String explanation) {
        return new LogException(new Damage(Optional.empty(), explanation));
    }

    /** Reports a full backup of another etcd that had the same cluster ID and revision. */
    public static LogException foreignBase(long revision) {
        String explanation = "the full backup and the recorded changes differ at revision " + revision
                + ", so they are not of one history";
        return new LogException(
                Reason.MISMATCH, new Damage(Optional.empty(), explanation), "restore a full backup alone");
    }

    /** Returns the damaged object, if one is to blame. */
    public Optional<Damage> damage() {
        return damage;
    }

    /** Returns the category of the failure. */
    public Reason reason() {
        return reason;
    }
}
