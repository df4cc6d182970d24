package dev.rekindle.controller;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;

/** A system clock that a test can move ahead, so that it need not wait. */
final class LeapingClock implements InstantSource {
    private final AtomicReference<Duration> ahead = new AtomicReference<>(Duration.ZERO);

    /** Moves the clock ahead until the result is closed. */
    Leap leap(Duration by) {
        ahead.set(by);
        return () -> ahead.set(Duration.ZERO);
    }

    @Override
    public Instant instant() {
        return Instant.now().plus(ahead.get());
    }

    /** Ends with the right time. */
    interface Leap extends AutoCloseable {
        @Override
        void close();
    }
}
