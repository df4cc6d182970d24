package dev.rekindle.salvage;

import com.google.protobuf.ByteString;
import dev.rekindle.repository.manifest.Salvaged;
import dev.rekindle.salvage.base.Base;
import java.util.List;
import java.util.Optional;

/**
 * What a base and the log give.
 *
 * @param index of the last entry that was applied
 * @param doubts why it is not exact
 * @param stop present if entries are left, unless the caller has asked for that
 */
public record Outcome(
        Base.Kind baseKind,
        String baseName,
        long baseRevision,
        long revision,
        long index,
        List<Doubt> doubts,
        Optional<Stop> stop,
        List<String> notes) {
    /** Why the result may be wrong after a revision, which is 0 if it concerns all. */
    public record Doubt(Kind kind, long afterRevision, String text) {
        /** What is in doubt. */
        public enum Kind {
            /** The base's rows, or its place in the log. */
            BASE,
            /** What etcd has done with a request. */
            REQUEST,
            /** A member's db has other rows. */
            CONTRADICTED,
            /** A member's db lacks the last rows. It has probably lost pages, so it is no better base. */
            NOT_STORED,
            /** Whether the cluster has committed the last entries. Each was sent by a client, and may have been acknowledged. */
            UNCOMMITTED
        }
    }

    /**
     * Why the log was not applied to its end, and what is left.
     *
     * @param entries how many are known to follow
     * @param keys some of those that they name
     */
    public record Stop(String cause, long entries, List<ByteString> keys) {
        @Override
        public String toString() {
            return cause
                    + (entries == 0
                            ? ""
                            : "; " + entries + (entries == 1 ? " entry is" : " entries are") + " left out");
        }
    }

    public Salvaged.Label label() {
        return baseKind == Base.Kind.CARVED
                ? Salvaged.Label.PARTIAL
                : doubts.isEmpty() ? Salvaged.Label.EXACT : Salvaged.Label.UNCONFIRMED;
    }

    /** Returns the revision up to which the result is exact, or 0. */
    public long exactRevision() {
        return doubts.stream().mapToLong(Doubt::afterRevision).reduce(revision, Math::min);
    }

    public boolean isComplete() {
        return stop.isEmpty();
    }

    /** Returns whether at most the commitment of the last entries is in doubt. No other base gives more certainty. */
    public boolean isReplayedExactly() {
        return doubts.stream().allMatch(doubt -> doubt.kind() == Doubt.Kind.UNCOMMITTED);
    }

    boolean doubtsBase() {
        return doubts.stream().anyMatch(doubt -> doubt.kind() == Doubt.Kind.BASE);
    }

    boolean isContradicted() {
        return doubts.stream().anyMatch(doubt -> doubt.kind() == Doubt.Kind.CONTRADICTED);
    }

    /** Says in a few words what the result is, such as {@code exact up to revision 7}. */
    public String summary() {
        return label() == Salvaged.Label.EXACT
                ? "exact up to revision " + revision
                : label() + " up to revision " + revision
                        + (exactRevision() > 0 ? ", and exact up to " + exactRevision() : "");
    }
}
