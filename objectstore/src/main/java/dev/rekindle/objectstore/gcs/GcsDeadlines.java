package dev.rekindle.objectstore.gcs;

import java.time.Duration;

/**
 * Timeouts of a {@link GcsStore}.
 *
 * @param connect also how long to retry while the store has never accepted a connection
 * @param silence the idle timeout, in either direction
 * @param call how long to retry after the first failure; resets when an upload or read makes progress
 * @param firstPause the initial backoff; doubles up to 16 s, with jitter
 */
public record GcsDeadlines(Duration connect, Duration silence, Duration call, Duration firstPause) {

    /** 10 s to connect, 30 s idle, 2 minutes of retries, 250 ms initial backoff. */
    public static final GcsDeadlines DEFAULTS = new GcsDeadlines(
            Duration.ofSeconds(10), Duration.ofSeconds(30), Duration.ofMinutes(2), Duration.ofMillis(250));

    public GcsDeadlines {
        for (Duration each : new Duration[] {connect, silence, call, firstPause}) {
            if (!each.isPositive() || each.compareTo(Duration.ofDays(1)) > 0) {
                throw new IllegalArgumentException("a timeout must be positive and at most one day, got " + each);
            }
        }
    }
}
