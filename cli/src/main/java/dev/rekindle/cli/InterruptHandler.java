package dev.rekindle.cli;

import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Handles Ctrl-C and SIGTERM: interrupts the worker thread and gives it time to clean up before the JVM exits with the
 * signal's exit code.
 */
final class InterruptHandler implements AutoCloseable {
    private static final Duration GRACE = Duration.ofSeconds(8);

    private final CountDownLatch finished = new CountDownLatch(1);
    private final Thread hook;
    private volatile InterruptBehavior behavior = InterruptBehavior.EXIT_IMMEDIATELY;

    private InterruptHandler(Thread worker) {
        hook = new Thread(() -> interrupt(worker), "interrupt");
    }

    /** Listens until closed. */
    static InterruptHandler listen(Thread worker) {
        var interrupts = new InterruptHandler(worker);
        Runtime.getRuntime().addShutdownHook(interrupts.hook);
        return interrupts;
    }

    /** Sets the interrupt behavior of the command that is about to run. */
    void setBehavior(InterruptBehavior newBehavior) {
        behavior = newBehavior;
    }

    private void interrupt(Thread worker) {
        if (behavior == InterruptBehavior.EXIT_IMMEDIATELY) {
            return;
        }
        worker.interrupt();
        try {
            // The next run deletes anything that is left after the grace period.
            boolean _ = finished.await(GRACE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Signals that the work has finished, so the JVM may exit. */
    @Override
    public void close() {
        finished.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The JVM is already shutting down.
            return;
        }
    }
}
