package dev.rekindle.controller.backup;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.controller.backup.BackupExecutor.Task;
import dev.rekindle.controller.backup.BackupStatuses.BackupId;
import dev.rekindle.controller.status.ProblemException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * One attempt at a backup or a copy: claims it in the status, does the work while a heartbeat reports progress, and writes the outcome. Another
 * controller takes over an attempt whose heartbeat stops. Runs on one thread; any thread may call {@link #cancel}.
 */
abstract sealed class AttemptTask implements Task permits BackupTask, CopyTask {
    private static final Logger LOG = LoggerFactory.getLogger(AttemptTask.class);

    final BackupId id;
    final BackupServices services;
    private @Nullable CancelReason cancelled; // guarded by this
    private @Nullable Thread worker; // guarded by this

    AttemptTask(BackupId id, BackupServices services) {
        this.id = id;
        this.services = services;
    }

    /** Returns whether the status calls for an attempt now. */
    abstract boolean isDue(EtcdBackup live);

    /** Returns the number of the latest attempt, or 0 before the first. */
    abstract int lastAttempt(EtcdBackup live);

    /** Returns whether the attempt has neither ended nor been taken over. */
    abstract boolean isRunning(EtcdBackup live, int attempt);

    abstract EtcdBackup withNewAttempt(EtcdBackup live);

    /** Adds the current progress. Called on the heartbeat thread. */
    abstract EtcdBackup withProgress(EtcdBackup live);

    abstract EtcdBackup withFailure(EtcdBackup live, ProblemException problem);

    /** Returns when the heartbeat cancels the attempt, if ever. */
    abstract Optional<Instant> cancelAt(EtcdBackup claimed);

    /** Does the work, and returns the status change that records its success. */
    abstract UnaryOperator<EtcdBackup> execute(EtcdBackup claimed) throws ProblemException, IOException;

    /** Translates and logs a failure of {@link #execute}. */
    abstract ProblemException diagnose(Exception failure);

    /** Calls {@link #writeOutcome} and handles errors of the API server. */
    abstract void finish(int attempt, UnaryOperator<EtcdBackup> outcome);

    @Override
    public final StoreHealth run() {
        Optional<EtcdBackup> claimed = claim();
        if (claimed.isEmpty()) {
            return StoreHealth.UNKNOWN;
        }
        int attempt = lastAttempt(claimed.get());
        var store = StoreHealth.AVAILABLE;
        UnaryOperator<EtcdBackup> outcome;
        try (var _ = new Heartbeat(attempt, cancelAt(claimed.get()))) {
            allowInterrupts();
            outcome = execute(claimed.get());
        } catch (Exception e) {
            ProblemException problem = diagnose(e);
            store = problem.reason() == Reason.STORE_UNAVAILABLE ? StoreHealth.UNAVAILABLE : StoreHealth.UNKNOWN;
            outcome = live -> withFailure(live, problem);
        } finally {
            blockInterrupts();
        }
        finish(attempt, outcome);
        return store;
    }

    private Optional<EtcdBackup> claim() {
        Optional<EtcdBackup> live = services.statuses().live(id);
        if (live.isEmpty()
                || cancellation().isPresent()
                || !mayStart(live.get())
                || services.statuses().isRevived(live.get())) {
            return Optional.empty();
        }
        services.statuses().setFinalizer(live.get(), true);
        int previous = lastAttempt(live.get());
        return services.statuses()
                .claim(id, read -> lastAttempt(read) == previous && mayStart(read), this::withNewAttempt);
    }

    private boolean mayStart(EtcdBackup live) {
        return !live.isMarkedForDeletion() && isDue(live);
    }

    /** Writes the outcome, unless another controller has taken the attempt over. */
    final void writeOutcome(int attempt, UnaryOperator<EtcdBackup> outcome) {
        services.statuses().write(id, live -> {
            if (isRunning(live, attempt)) {
                return outcome.apply(live);
            }
            warning()
                    .addKeyValue("attempt", attempt)
                    .log("another controller has taken this attempt over; its result is discarded");
            return live;
        });
    }

    final LoggingEventBuilder warning() {
        return LOG.atWarn().addKeyValue("backup", id);
    }

    final LoggingEventBuilder warning(ProblemException problem) {
        LoggingEventBuilder line = warning().addKeyValue("reason", problem.reason());
        return problem.reason() == Reason.INTERNAL ? line.setCause(problem) : line;
    }

    @Override
    public final BackupId id() {
        return id;
    }

    @Override
    public final synchronized void cancel(CancelReason reason) {
        if (cancelled == null) {
            cancelled = reason;
            if (worker != null) {
                worker.interrupt();
            }
        }
    }

    final synchronized Optional<CancelReason> cancellation() {
        return Optional.ofNullable(cancelled);
    }

    private synchronized void allowInterrupts() {
        worker = Thread.currentThread();
        if (cancelled != null) {
            worker.interrupt();
        }
    }

    /** Keeps a cancellation from interrupting the write of the outcome. */
    private synchronized void blockInterrupts() {
        worker = null;
        Thread.interrupted();
    }

    /**
     * Writes the progress every few seconds, and cancels the attempt at its deadline, on deletion, or after a takeover. It continues after a
     * cancellation, because the finalizer must wait until the work has stopped.
     */
    private final class Heartbeat implements AutoCloseable {
        private final CountDownLatch closed = new CountDownLatch(1);
        private final int attempt;
        private final Optional<Instant> deadline;
        private final Thread thread;

        Heartbeat(int attempt, Optional<Instant> deadline) {
            this.attempt = attempt;
            this.deadline = deadline;
            this.thread = Thread.ofVirtual().name("heartbeat " + id).start(this::loop);
        }

        private void loop() {
            try {
                while (!closed.await(Math.max(1, untilNextBeat().toMillis()), TimeUnit.MILLISECONDS)) {
                    if (deadline.isPresent() && !services.now().isBefore(deadline.get())) {
                        cancel(CancelReason.DEADLINE);
                    }
                    report();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private Duration untilNextBeat() {
            Duration interval = services.intervals().heartbeat();
            return deadline.map(end -> Duration.between(services.now(), end))
                    .filter(left -> left.isPositive() && left.compareTo(interval) < 0)
                    .orElse(interval);
        }

        private void report() {
            try {
                Optional<EtcdBackup> live =
                        services.statuses().write(id, read -> isRunning(read, attempt) ? withProgress(read) : read);
                if (live.isEmpty() || live.get().isMarkedForDeletion()) {
                    cancel(CancelReason.DELETED);
                } else if (!isRunning(live.get(), attempt)) {
                    cancel(CancelReason.TAKEN_OVER);
                }
            } catch (KubernetesClientException e) {
                // The work continues: it needs the API server only for its outcome.
                warning().log("cannot write the progress: {}", e.getClass().getSimpleName());
            }
        }

        /** Waits for a write in progress. */
        @Override
        public void close() {
            closed.countDown();
            boolean interrupted = Thread.interrupted();
            try {
                thread.join(Duration.ofMinutes(1));
            } catch (InterruptedException e) {
                interrupted = true;
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
