package dev.rekindle.repository.history;

import java.time.Instant;
import java.util.Optional;

/**
 * Something that was done to an etcd on purpose. A missing record proves nothing.
 *
 * @param time when the data was replaced or put back, or the start of the accepted backup
 * @param clusterId in hex; for an undo, that of the restore that was undone
 * @param revision a lower bound for the revision of the restored or accepted etcd; 0 if unknown
 * @param uniqueClusterId whether only this restore can have given the ID, so that no clock is needed to match it
 * @param source what was restored, for people; without credentials
 */
public record HistoryRecord(
        Kind kind, Instant time, String clusterId, long revision, boolean uniqueClusterId, Optional<String> source) {
    /** The names are stored. */
    public enum Kind {
        RESTORED,
        UNDONE,
        /** A user has said that this state is the intended one, such as after emptying etcd. */
        ACCEPTED
    }

    public HistoryRecord {
        if (!clusterId.matches("[0-9a-f]{1,64}")) {
            throw new IllegalArgumentException("a cluster ID must be lower-case hex");
        }
    }

    /** Records that the restore which created this cluster was undone. */
    public static HistoryRecord undone(Instant time, String clusterId) {
        return new HistoryRecord(Kind.UNDONE, time, clusterId, 0, true, Optional.empty());
    }

    /** Records that a backup is of the intended etcd, whatever came before it. */
    public static HistoryRecord accepted(Observation backup) {
        return new HistoryRecord(
                Kind.ACCEPTED, backup.from(), backup.clusterId(), backup.firstRevision(), false, Optional.empty());
    }
}
