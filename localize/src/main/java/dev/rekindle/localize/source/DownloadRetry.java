package dev.rekindle.localize.source;

import dev.rekindle.localize.failure.EnvironmentException;
import dev.rekindle.localize.failure.Reason;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The retry policy of one download, shared by its threads. Any completed range resets the timeout for all of them.
 * Backoff grows from 0.1 s to 10 s, with jitter between 50% and 100% so that clients do not retry in step.
 */
final class DownloadRetry {
    private static final long INITIAL_BACKOFF_MILLIS = 100;
    private static final long MAX_BACKOFF_MILLIS = 10_000;

    private final HttpObject object;
    private final HttpLimits limits;
    private final AtomicLong lastSuccess = new AtomicLong(System.nanoTime());

    DownloadRetry(HttpObject object, HttpLimits limits) {
        this.object = object;
        this.limits = limits;
    }

    void succeeded() {
        lastSuccess.set(System.nanoTime());
    }

    /** Waits before the next attempt, or throws if the wait would exceed the timeout. */
    void backOff(int failures, TransientDownloadException last) throws EnvironmentException, InterruptedException {
        long grown = Math.min(MAX_BACKOFF_MILLIS, INITIAL_BACKOFF_MILLIS << Math.min(failures, 20));
        long jittered = grown / 2 + ThreadLocalRandom.current().nextLong(grown / 2 + 1);
        long millis =
                Math.max(jittered, last.retryAfter().map(Duration::toMillis).orElse(0L));
        long end = System.nanoTime() + Duration.ofMillis(millis).toNanos() - lastSuccess.get();
        // A store that has never responded is more likely out of reach than busy, and no progress is lost.
        if (!object.hasResponded() && end > limits.firstResponseTimeout().toNanos()) {
            throw object.unreachable(last);
        }
        if (end > limits.progressTimeout().toNanos()) {
            throw new EnvironmentException(
                    Reason.DOWNLOAD_FAILED,
                    object.describe() + ": gave up after " + (failures + 1)
                            + " consecutive attempts without progress for "
                            + Duration.ofNanos(System.nanoTime() - lastSuccess.get())
                                    .toSeconds() + " s; last error: "
                            + last.getMessage() + ". Check the network and the object store, then run again");
        }
        Thread.sleep(millis);
    }
}
