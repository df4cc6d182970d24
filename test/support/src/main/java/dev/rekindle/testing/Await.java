package dev.rekindle.testing;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for a condition, never for an amount of time. */
public final class Await {
    private static final Duration PAUSE = Duration.ofMillis(10);
    private static final Duration LONG_PAUSE = Duration.ofMillis(200);

    private Await() {}

    /** Waits until {@code condition} holds; {@code what} completes the sentence "waited 10 s for ...". */
    public static void until(String what, Duration deadline, BooleanSupplier condition) {
        until(what, deadline, condition, () -> "");
    }

    /**
     * Waits until {@code condition} holds, and adds {@code details}, such as the end of a log, to a failure.
     *
     * @throws AssertionError on timeout or interruption; the interrupt flag stays set
     */
    public static void until(String what, Duration deadline, BooleanSupplier condition, Supplier<String> details) {
        until(what, deadline, PAUSE, condition, details);
    }

    /** Like {@link #pollSlowly(String, Duration, BooleanSupplier, Supplier)}, without details. */
    public static void pollSlowly(String what, Duration deadline, BooleanSupplier condition) {
        pollSlowly(what, deadline, condition, () -> "");
    }

    /**
     * Polls at most five times a second, for expensive checks that would otherwise take the CPU from what they wait
     * for.
     *
     * @throws AssertionError on timeout or interruption; the interrupt flag stays set
     */
    public static void pollSlowly(String what, Duration deadline, BooleanSupplier condition, Supplier<String> details) {
        until(what, deadline, LONG_PAUSE, condition, details);
    }

    /** Polls with this pause between the checks. */
    public static void until(
            String what, Duration deadline, Duration pause, BooleanSupplier condition, Supplier<String> details) {
        long end = System.nanoTime() + deadline.toNanos();
        while (!condition.getAsBoolean()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new AssertionError("interrupted while waiting for " + what + details.get());
            }
            if (System.nanoTime() - end > 0) {
                throw new AssertionError("waited " + deadline.toMillis() / 1000.0 + " s for " + what + details.get());
            }
            LockSupport.parkNanos(pause.toNanos());
        }
    }
}
