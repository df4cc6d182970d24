package dev.rekindle.localize.source;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Where a download gets its next ticket when the store no longer accepts the one in use.
 *
 * @param newest the newest URL and headers of the same object; empty if they cannot be had at the moment
 * @param patience how long to wait for a ticket that the store accepts
 */
public record Renewal(Supplier<Optional<HttpSource>> newest, Duration patience) {
    /** There is only one ticket. */
    public static final Renewal NONE = new Renewal(Optional::empty, Duration.ZERO);
}
