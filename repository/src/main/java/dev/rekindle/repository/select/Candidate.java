package dev.rekindle.repository.select;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.repository.history.Observation;
import dev.rekindle.repository.log.RestorableRun;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.log.RestoreWindow;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A state that can be restored: a full backup, or a moment of a change log.
 *
 * @param source the backup or the whole timeline
 * @param range the restorable part of the timeline; empty for a backup
 * @param covers whether the range has the time or revision that was asked for; otherwise the moment is its end
 */
public record Candidate(
        Observation source, Optional<RestoreWindow.Range> range, RestorableRun.Moment moment, boolean covers) {
    public static Candidate ofBackup(Observation backup) {
        return new Candidate(
                backup,
                Optional.empty(),
                new RestorableRun.Moment(backup.lastRevision(), backup.from(), Optional.empty()),
                false);
    }

    public long revision() {
        return moment.revision();
    }

    public Instant time() {
        return moment.time();
    }

    public boolean isBackup() {
        return range.isEmpty();
    }

    /** Returns what selects exactly this state in its directory, whatever the doubts. */
    public Selector selector() {
        return isBackup()
                ? new Selector.Named(new ObjectKey(source.name()))
                : new Selector.At(new RestorePoint.AtRevision(revision(), range.map(RestoreWindow.Range::timeline)));
    }

    /** Names the state for users. */
    public String describe() {
        return (isBackup()
                        ? source.name() + ", revision " + revision()
                        : "revision " + revision() + " of " + source.name())
                + ", from " + time().truncatedTo(ChronoUnit.SECONDS);
    }

    Observation state() {
        // A mark is sent before it is answered, and a timeline starts with an answer.
        return isBackup() ? source : source.at(Collections.max(List.of(time(), source.from())), revision());
    }
}
