package dev.rekindle.controller.status;

import java.time.Duration;
import java.time.Instant;

/**
 * A timestamp read from a resource. One in the future comes from a clock that was wrong. It is not trusted, because
 * waiting for it would block work until then.
 */
public record Recorded(Instant time) {
    /** The tolerated clock skew or backward clock step. */
    static final Duration TOLERANCE = Duration.ofMinutes(5);

    /** Returns whether the time is so far in the future that its clock was wrong. */
    public boolean liesAhead(Instant now) {
        return time.isAfter(now.plus(TOLERANCE));
    }

    /** Returns the time, or now if its clock was ahead. */
    public Instant believed(Instant now) {
        return liesAhead(now) ? now : time;
    }

    /** Returns the remainder of a delay that started at this time, or zero if its clock was ahead. */
    public Duration left(Duration pause, Instant now) {
        Duration left = Duration.between(now, time.plus(pause));
        return liesAhead(now) || left.isNegative() ? Duration.ZERO : left;
    }
}
