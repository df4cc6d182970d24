package dev.rekindle.cli.keep;

import dev.rekindle.backup.timetable.Timetable;
import java.time.Duration;
import java.time.Instant;

/**
 * Staggers the members' backups evenly across the schedule's interval, up to one hour. With {@code 17 * * * *}, three
 * members start at :17, :37 and :57.
 */
record Rota(Timetable timetable, Turn turn) {
    private static final Duration LONGEST_ROUND = Duration.ofHours(1);

    /** Spreads out missed backups. After a power failure all members have missed one and are busy starting. */
    private static final Duration MAKING_UP = Duration.ofMinutes(5);

    /** Returns this member's first slot after the newest backup started. It is in the past if a backup was missed. */
    Instant due(Instant newest) {
        // The slot for an earlier scheduled time may still be ahead.
        Instant time = next(newest.minus(LONGEST_ROUND));
        while (!own(time).isAfter(newest)) {
            time = next(time);
        }
        return own(time);
    }

    /** Returns the due time, or a staggered catch-up time if it has passed. */
    Instant start(Instant due, Instant now) {
        return due.isAfter(now) ? due : now.plus(turn.within(MAKING_UP));
    }

    private Instant own(Instant time) {
        Duration round = Duration.between(time, next(time));
        return time.plus(turn.within(round.compareTo(LONGEST_ROUND) > 0 ? LONGEST_ROUND : round));
    }

    private Instant next(Instant after) {
        return timetable
                .next(after)
                .orElseThrow(() -> new IllegalStateException("a valid schedule always has a next time"));
    }
}
