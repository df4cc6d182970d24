package dev.rekindle.localize.source;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Supplies a download's next ticket when the store no longer accepts the current one.
 *
 * @param newest the latest URL and headers for the same object; empty if currently unavailable
 * @param timeout how long to wait for a ticket that the store accepts
 */
public record TicketRenewalSource(Supplier<Optional<HttpSource>> newest, Duration timeout) {
    /** Never renews. */
    public static final TicketRenewalSource NONE = new TicketRenewalSource(Optional::empty, Duration.ZERO);
}
