package dev.rekindle.cli;

import dev.rekindle.cli.console.Verb.WhenInterrupted;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Handles Ctrl-C and SIGTERM: interrupts the worker thread and gives it time to clean up before the JVM exits with the
 * signal's exit code.
 */
final class Interrupts implements AutoCloseable {
    private static final Duration GRACE = Duration.ofSeconds(8);

    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread hook;
    private volatile WhenInterrupted wanted = WhenInterrupted.STOP_AT_ONCE;

    private Interrupts(Thread worker) {
        hook = new Thread(() -> interrupt(worker), "interrupt");
    }

    /** Listens until closed. */
    static Interrupts listen(Thread worker) {
        var interrupts = new Interrupts(worker);
        Runtime.getRuntime().addShutdownHook(interrupts.hook);
        return interrupts;
    }

    /** Sets the interrupt behavior of the command that is about to run. */
    void expect(WhenInterrupted whatItWants) {
        wanted = whatItWants;
    }

    private void interrupt(Thread worker) {
        if (wanted == WhenInterrupted.STOP_AT_ONCE) {
            return;
        }
        worker.interrupt();
        try {
            // The next run deletes anything that is left after the grace period.
            boolean _ = ended.await(GRACE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Signals that the work has finished, so the JVM may exit. */
    @Override
    public void close() {
        ended.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The JVM is already shutting down.
            return;
        }
    }
}
