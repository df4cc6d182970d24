package dev.rekindle.cli;

import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.common.process.ExitCode;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Handles Ctrl-C and SIGTERM: interrupts the worker thread and gives it time to clean up before the JVM exits with the
 * signal's exit code, or with that of an environment failure if the command has lost data.
 */
final class InterruptHandler implements AutoCloseable {
    private static final Duration GRACE = Duration.ofSeconds(8);

    private final CountDownLatch finished = new CountDownLatch(1);
    private final Thread hook;
    private volatile @Nullable Subcommand command;

    private InterruptHandler(Thread worker) {
        hook = new Thread(() -> interrupt(worker), "interrupt");
    }

    /** Listens until closed. */
    static InterruptHandler listen(Thread worker) {
        var interrupts = new InterruptHandler(worker);
        Runtime.getRuntime().addShutdownHook(interrupts.hook);
        return interrupts;
    }

    /** Sets the command that is about to run. */
    void setCommand(Subcommand next) {
        command = next;
    }

    private void interrupt(Thread worker) {
        Subcommand running = command;
        if (running == null || running.interruptBehavior() == InterruptBehavior.EXIT_IMMEDIATELY) {
            return;
        }
        long end = System.nanoTime() + GRACE.toNanos();
        worker.interrupt();
        boolean flushed = running.flushOnSignal();
        try {
            // The next run deletes anything that is left after the grace period.
            boolean _ = finished.await(end - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (!flushed) {
            // Nothing else replaces the signal's exit code, which service managers take for a clean stop.
            Runtime.getRuntime().halt(ExitCode.ENVIRONMENT.status());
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
