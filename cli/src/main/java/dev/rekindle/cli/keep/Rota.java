package dev.rekindle.cli.keep;

import dev.rekindle.backup.timetable.Timetable;
import java.time.Duration;
import java.time.Instant;

/**
 * When one member's backups are due: at the times of a timetable, each later by the member's share of the time until the next one, of an hour at most. Of
 * three members with {@code 17 * * * *} one begins at :17, one at :37, one at :57.
 */
record Rota(Timetable timetable, Turn turn) {
    private static final Duration LONGEST_ROUND = Duration.ofHours(1);

    /** After a power cut all members have missed theirs, and are busy enough. */
    private static final Duration MAKING_UP = Duration.ofMinutes(5);

    /** When the backup after the newest one is due: the first of this member's moments after that began; in the past where it was missed. */
    Instant due(Instant newest) {
        // The turn of an earlier time of the timetable may still be to come.
        Instant time = next(newest.minus(LONGEST_ROUND));
        while (!own(time).isAfter(newest)) {
            time = next(time);
        }
        return own(time);
    }

    /** When to take what is due: at its time, and what was missed soon, one member after another. */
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
