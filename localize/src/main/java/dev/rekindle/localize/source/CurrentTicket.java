package dev.rekindle.localize.source;

import java.time.Duration;
import java.util.Optional;

/** The URL and headers that the threads of one download use, and their replacement when they expire. */
final class CurrentTicket {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final TicketRenewalSource renewal;
    private volatile HttpSource current;

    /** Whether the store has served a request since the last refusal. */
    private volatile boolean accepted;

    /** Initially in the past: if a ticket never worked there is no progress to lose, so no replacement is awaited. */
    private long deadline = System.nanoTime();

    CurrentTicket(HttpSource first) {
        this.renewal = first.renewal();
        this.current = first;
    }

    HttpSource get() {
        return current;
    }

    void markAccepted() {
        accepted = true;
    }

    /** Waits for a replacement of the rejected ticket, and returns whether one arrived. */
    synchronized boolean replace(HttpSource refused) throws InterruptedException {
        if (!hasSameUrlAndHeaders(current, refused)) {
            return true;
        }
        if (accepted) {
            accepted = false;
            deadline = System.nanoTime() + renewal.timeout().toNanos();
        }
        while (System.nanoTime() - deadline < 0) {
            Thread.sleep(POLL_INTERVAL);
            Optional<HttpSource> next = renewal.newest()
                    .get()
                    .filter(ticket ->
                            ticket.describe().equals(refused.describe()) && !hasSameUrlAndHeaders(ticket, refused));
            if (next.isPresent()) {
                current = next.get();
                return true;
            }
        }
        return false;
    }

    private static boolean hasSameUrlAndHeaders(HttpSource one, HttpSource other) {
        return one.url().equals(other.url()) && one.headers().equals(other.headers());
    }
}
