package dev.rekindle.controller.status;

import java.time.Duration;
import java.time.Instant;

/**
 * A timestamp read from a resource. One in the future comes from a clock that was wrong. It is not trusted, because
 * waiting for it would block work until then.
 */
public record RecordedTime(Instant time) {
    /** The tolerated clock skew or backward clock step. */
    static final Duration TOLERANCE = Duration.ofMinutes(5);

    /** Returns whether the time is so far in the future that its clock was wrong. */
    public boolean isInFuture(Instant now) {
        return time.isAfter(now.plus(TOLERANCE));
    }

    /** Returns the time, or now if its clock was ahead. */
    public Instant clampTo(Instant now) {
        return isInFuture(now) ? now : time;
    }

    /** Returns the remainder of a delay that started at this time, or zero if its clock was ahead. */
    public Duration remaining(Duration delay, Instant now) {
        Duration remaining = Duration.between(now, time.plus(delay));
        return isInFuture(now) || remaining.isNegative() ? Duration.ZERO : remaining;
    }
}
