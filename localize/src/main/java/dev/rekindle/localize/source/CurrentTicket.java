package dev.rekindle.localize.source;

import java.time.Duration;
import java.util.Optional;

/** The URL and headers that the threads of one download use, and their replacement when they expire. */
final class CurrentTicket {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Renewal renewal;
    private volatile HttpSource current;

    /** Whether the store has served a request since the last refusal. */
    private volatile boolean accepted;

    /** In the past at first: a ticket that never worked is not waited for, since no download would be lost. */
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

    /** Waits for another ticket than the refused one, and returns whether there is one. */
    synchronized boolean replace(HttpSource refused) throws InterruptedException {
        if (!sendsTheSame(current, refused)) {
            return true;
        }
        if (accepted) {
            accepted = false;
            deadline = System.nanoTime() + renewal.patience().toNanos();
        }
        while (System.nanoTime() - deadline < 0) {
            Thread.sleep(PAUSE);
            Optional<HttpSource> next = renewal.newest()
                    .get()
                    .filter(ticket -> ticket.describe().equals(refused.describe()) && !sendsTheSame(ticket, refused));
            if (next.isPresent()) {
                current = next.get();
                return true;
            }
        }
        return false;
    }

    private static boolean sendsTheSame(HttpSource one, HttpSource other) {
        return one.url().equals(other.url()) && one.headers().equals(other.headers());
    }
}
