package dev.rekindle.objectstore.gcs;

import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.net.ProxyFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Retries transient errors with exponential backoff and jitter. Replaces the client's retries, which support neither
 * {@code Retry-After} nor an overall deadline.
 */
final class Retries {
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(16);

    private final GcsDeadlines deadlines;
    private volatile boolean reached;

    Retries(GcsDeadlines deadlines) {
        this.deadlines = deadlines;
    }

    /** An idempotent request. */
    interface Call<T> {
        T run() throws IOException;
    }

    /** Retries a request until it succeeds, fails permanently or reaches the deadline. */
    <T> T run(String action, String place, Call<T> call) throws ObjectStoreException {
        Attempts attempts = start(action, place);
        while (true) {
            try {
                T result = call.run();
                reached = true;
                return result;
            } catch (ObjectStoreException e) {
                throw e;
            } catch (IOException | RuntimeException e) {
                // The client wraps failures in many exception types, and throws unchecked ones for a response that is
                // not JSON.
                attempts.failed(GcsFailure.of(e));
            }
        }
    }

    /** Returns retry state for callers that run their own loop. */
    Attempts start(String action, String place) {
        return new Attempts(action, place);
    }

    /** The retry state of one operation. */
    final class Attempts {
        private final String action;
        private final String place;
        private Duration next;
        private long firstFailure;
        private int failures;

        private Attempts(String action, String place) {
            this.action = action;
            this.place = place;
            this.next = deadlines.firstPause();
        }

        /** Resets deadline and backoff after progress. */
        void progressed() {
            next = deadlines.firstPause();
            failures = 0;
        }

        /** Waits before the next attempt, or throws if no retry is allowed. */
        void failed(GcsFailure problem) throws ObjectStoreException {
            if (failures++ == 0) {
                firstFailure = System.nanoTime();
            }
            IOException network = problem.network();
            if (network == null) {
                reached = true;
            }
            // A store that has never accepted a connection is more likely out of reach than busy.
            boolean unreachable = !reached && network != null && ProxyFailure.isNoConnection(network);
            long limit = deadlines.call().toNanos();
            long end = firstFailure
                    + (unreachable ? Math.min(limit, deadlines.connect().toNanos()) : limit);
            if (Thread.currentThread().isInterrupted()) {
                throw GcsErrors.interrupted(action, place);
            }
            Duration own = withJitter(next);
            Duration pause = problem.retryAfter()
                    .filter(asked -> asked.compareTo(own) > 0)
                    .orElse(own);
            if (!problem.isTransient() || System.nanoTime() + pause.toNanos() - end > 0) {
                throw GcsErrors.explain(action, place, problem);
            }
            next = next.multipliedBy(2).compareTo(MAX_BACKOFF) < 0 ? next.multipliedBy(2) : MAX_BACKOFF;
            try {
                Thread.sleep(pause);
            } catch (InterruptedException _) {
                throw GcsErrors.interrupted(action, place);
            }
        }

        private static Duration withJitter(Duration pause) {
            return Duration.ofNanos(ThreadLocalRandom.current().nextLong(pause.toNanos() / 2, pause.toNanos() + 1));
        }
    }
}
