package dev.rekindle.backup.recorder;

import java.time.Duration;

/** A delay that doubles while a fault lasts. Not thread-safe. */
final class RetryDelay {
    private final Duration unit;
    private final int first;
    private final int max;
    private Countdown fault = Countdown.of(Duration.ZERO);
    private int factor;

    /** Takes both bounds as multiples of the retry interval. */
    RetryDelay(RecorderOptions options, int first, int max) {
        this.unit = options.retryInterval();
        this.first = first;
        this.max = max;
    }

    Duration next() {
        factor = fault.isOver() ? first : Math.min(max, 2 * factor);
        fault = Countdown.of(unit.multipliedBy(2L * max));
        return unit.multipliedBy(factor);
    }

    void reset() {
        fault = Countdown.of(Duration.ZERO);
    }
}
