package dev.rekindle.backup.spool;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SlowStoreDetectorTest {
    private static final long SECOND = 1_000_000_000;
    private final SlowStoreDetector patience = new SlowStoreDetector(2 * SECOND, 1000);

    @Test
    void detectsStalledStoreAfterGracePeriod() {
        patience.waited(2 * SECOND, 0);

        assertThat(patience.left()).isZero();
    }

    @Test
    void acceptsStoreAtMinimumRate() {
        for (int i = 0; i < 1000; i++) {
            patience.waited(SECOND, 1000);
        }

        assertThat(patience.left()).isEqualTo(2 * SECOND);
    }

    @Test
    void detectsHalfRateAfterFourSeconds() {
        for (int i = 0; i < 4; i++) {
            assertThat(patience.left()).isPositive();
            patience.waited(SECOND, 500);
        }

        assertThat(patience.left()).isZero();
    }

    @Test
    void capsBudgetAtGracePeriod() {
        patience.waited(0, 1_000_000);

        assertThat(patience.left()).isEqualTo(2 * SECOND);
    }
}
