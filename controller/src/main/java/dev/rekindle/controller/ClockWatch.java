package dev.rekindle.controller;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * Detects that the system clock was set back. The framework requeues with {@link java.util.Timer}, which waits for a
 * wall-clock time, so it would stall for as long as the clock was ahead. Only a restart fixes that. Not thread-safe.
 */
final class ClockWatch {
    /** A shorter stall is acceptable. */
    private static final Duration TOLERANCE = Duration.ofMinutes(1);

    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private Instant time;
    private long nanos;

    /** Compares a wall clock with a monotonic one. */
    ClockWatch(InstantSource clock, LongSupplier nanoTime) {
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.time = clock.instant();
        this.nanos = nanoTime.getAsLong();
    }

    /** Returns whether the clock was set back by more than a minute since the last call. */
    boolean isPutBack() {
        Instant now = clock.instant();
        long nanosNow = nanoTime.getAsLong();
        Instant expected = time.plusNanos(nanosNow - nanos);
        time = now;
        nanos = nanosNow;
        return now.plus(TOLERANCE).isBefore(expected);
    }
}
