package dev.rekindle.backup.recorder;

import java.time.Duration;

/** A time on the monotonic clock, which does not step. */
record Countdown(long end) {
    static Countdown of(Duration length) {
        return new Countdown(System.nanoTime() + length.toNanos());
    }

    Duration left() {
        return Duration.ofNanos(end - System.nanoTime());
    }

    boolean isOver() {
        return !left().isPositive();
    }
}
