package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.controller.Main.ClockJumpDetector;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ClockJumpDetectorTest {
    private final AtomicReference<Instant> time = new AtomicReference<>(Instant.parse("2026-11-27T03:00:00Z"));
    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1); // it may wrap
    private final ClockJumpDetector watch = new ClockJumpDetector(time::get, nanos::get);

    @Test
    void detectsBackwardJumpOnce() {
        assertThat(after(Duration.ofSeconds(10), Duration.ofSeconds(10))).isFalse();
        assertThat(after(Duration.ofSeconds(10), Duration.ofHours(-5))).isTrue();
        assertThat(after(Duration.ofSeconds(10), Duration.ofSeconds(10))).isFalse();
    }

    /** A suspended machine also jumps forward. */
    @Test
    void ignoresForwardAndSmallJumps() {
        assertThat(after(Duration.ofSeconds(10), Duration.ofHours(5))).isFalse();
        assertThat(after(Duration.ofSeconds(10), Duration.ofSeconds(-50))).isFalse();
    }

    private boolean after(Duration passed, Duration told) {
        nanos.addAndGet(passed.toNanos());
        time.updateAndGet(before -> before.plus(told));
        return watch.wasSetBack();
    }
}
