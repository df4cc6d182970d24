package dev.rekindle.etcd;

import java.time.Duration;

/**
 * Limits of a snapshot stream.
 *
 * @param deadline the total time; until the stream ends, etcd holds a read transaction and its database grows
 * @param noProgress the idle timeout
 * @param messagesAhead the maximum number of buffered messages (32 KiB each)
 */
public record StreamLimits(Duration deadline, Duration noProgress, int messagesAhead) {

    /** An hour, 30 s, 4 MiB. */
    public static final StreamLimits DEFAULTS = new StreamLimits(Duration.ofHours(1), Duration.ofSeconds(30), 128);

    public StreamLimits {
        if (!deadline.isPositive() || !noProgress.isPositive() || messagesAhead < 2) {
            throw new IllegalArgumentException("stream limits must be positive, with two or more messages ahead");
        }
    }
}
