package dev.rekindle.controller.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RecordedTimeTest {
    private static final Instant NOW = Instant.parse("2026-11-27T03:00:00Z");
    private static final Duration PAUSE = Duration.ofSeconds(10);

    @Test
    void trustsTimeWithinSkewTolerance() {
        var little = new RecordedTime(NOW.plus(RecordedTime.TOLERANCE));

        assertThat(little.clampTo(NOW)).isEqualTo(little.time());
        assertThat(little.remaining(PAUSE, NOW)).isEqualTo(RecordedTime.TOLERANCE.plus(PAUSE));
    }

    @Test
    void clampsFutureTimeToNow() {
        var far = new RecordedTime(NOW.plus(RecordedTime.TOLERANCE).plusMillis(1));

        assertThat(far.clampTo(NOW)).isEqualTo(NOW);
        assertThat(far.remaining(PAUSE, NOW)).isZero();
    }

    @Test
    void expiredDelayHasNoRemainder() {
        assertThat(new RecordedTime(NOW.minusSeconds(4)).remaining(PAUSE, NOW)).isEqualTo(Duration.ofSeconds(6));
        assertThat(new RecordedTime(NOW.minusSeconds(11)).remaining(PAUSE, NOW)).isZero();
    }
}
