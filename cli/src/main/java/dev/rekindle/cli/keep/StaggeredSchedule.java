package dev.rekindle.cli.keep;

import dev.rekindle.timetable.Timetable;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * Staggers the members' backups evenly across the schedule's interval, up to one hour. With {@code 17 * * * *}, three
 * members start at :17, :37 and :57.
 */
record StaggeredSchedule(Timetable timetable, MemberSlot slot) {
    private static final Duration MAX_STAGGER_WINDOW = Duration.ofHours(1);

    /** Bounds the work after a clock was wrong by years. */
    private static final int MAX_COUNTED_SLOTS = 10_000;

    /** Spreads out missed backups. After a power failure all members have missed one and are busy starting. */
    private static final Duration CATCH_UP_WINDOW = Duration.ofMinutes(5);

    /** Returns this member's first slot after the newest backup started. It is in the past if a backup was missed. */
    Instant due(Instant newest) {
        // The slot for an earlier scheduled time may still be ahead.
        Instant time = next(newest.minus(MAX_STAGGER_WINDOW));
        while (!slotTime(time).isAfter(newest)) {
            time = next(time);
        }
        return slotTime(time);
    }

    /** Returns the due time, or a staggered catch-up time if it has passed. */
    Instant start(Instant due, Instant now) {
        return due.isAfter(now) ? due : now.plus(slot.offsetIn(CATCH_UP_WINDOW));
    }

    /** Counts the slots in the interval ({@code after}, {@code upTo}]. */
    long slotsBetween(Instant after, Instant upTo) {
        return Stream.iterate(next(after.minus(MAX_STAGGER_WINDOW)), this::next)
                .map(this::slotTime)
                .dropWhile(time -> !time.isAfter(after))
                .takeWhile(time -> !time.isAfter(upTo))
                .limit(MAX_COUNTED_SLOTS)
                .count();
    }

    private Instant slotTime(Instant time) {
        Duration interval = Duration.between(time, next(time));
        return time.plus(slot.offsetIn(interval.compareTo(MAX_STAGGER_WINDOW) > 0 ? MAX_STAGGER_WINDOW : interval));
    }

    private Instant next(Instant after) {
        return timetable
                .next(after)
                .orElseThrow(() -> new IllegalStateException("a valid schedule always has a next time"));
    }
}
