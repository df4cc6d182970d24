package dev.rekindle.backup.spool;

/**
 * Detects a slow store with a wait budget. Waiting spends it, and each accepted byte refunds its transfer time at the
 * minimum rate, up to the grace period. Not thread-safe.
 */
final class SlowStoreDetector {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private final long grace;
    private final long floor;
    private long left;

    /** {@code grace} is in nanoseconds and {@code floor} in bytes per second. */
    SlowStoreDetector(long grace, long floor) {
        this.grace = grace;
        this.floor = floor;
        this.left = grace;
    }

    /** Returns the remaining nanoseconds; zero or less means that the store is slow. */
    long left() {
        return left;
    }

    /** Records a wait and the bytes accepted after it. */
    void waited(long nanos, long bytes) {
        left = Math.min(grace, left - nanos + Math.round((double) bytes * NANOS_PER_SECOND / floor));
    }
}
