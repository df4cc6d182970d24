package dev.rekindle.controller.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RecordedTest {
    private static final Instant NOW = Instant.parse("2026-11-27T03:00:00Z");
    private static final Duration PAUSE = Duration.ofSeconds(10);

    @Test
    void trustsTimeWithinSkewTolerance() {
        var little = new Recorded(NOW.plus(Recorded.TOLERANCE));

        assertThat(little.believed(NOW)).isEqualTo(little.time());
        assertThat(little.left(PAUSE, NOW)).isEqualTo(Recorded.TOLERANCE.plus(PAUSE));
    }

    @Test
    void clampsFutureTimeToNow() {
        var far = new Recorded(NOW.plus(Recorded.TOLERANCE).plusMillis(1));

        assertThat(far.believed(NOW)).isEqualTo(NOW);
        assertThat(far.left(PAUSE, NOW)).isZero();
    }

    @Test
    void expiredDelayHasNoRemainder() {
        assertThat(new Recorded(NOW.minusSeconds(4)).left(PAUSE, NOW)).isEqualTo(Duration.ofSeconds(6));
        assertThat(new Recorded(NOW.minusSeconds(11)).left(PAUSE, NOW)).isZero();
    }
}
