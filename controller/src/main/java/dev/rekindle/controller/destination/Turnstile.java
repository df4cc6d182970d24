package dev.rekindle.controller.destination;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.status.ProblemException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits concurrent calls per destination. A hanging store blocks each caller for minutes, and all reconcilers share
 * their threads.
 *
 * @param patience how long to wait for a permit; a healthy store serves hundreds of callers in that time
 */
record Turnstile(int atOnce, Duration patience, Map<String, Semaphore> turns) {

    Turnstile(int atOnce, Duration patience) {
        this(atOnce, patience, new ConcurrentHashMap<>());
    }

    /**
     * Waits for a permit.
     *
     * @param destination must exist, since its semaphore is never removed
     * @throws ProblemException {@link Reason#QUEUED} on timeout
     */
    Turn enter(String destination) throws ProblemException {
        Semaphore free = turns.computeIfAbsent(destination, _ -> new Semaphore(atOnce, true));
        try {
            if (free.tryAcquire(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                return free::release;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(Reason.INTERRUPTED, "the controller is shutting down", e);
        }
        throw new ProblemException(
                Reason.QUEUED,
                "destination " + destination + " is slow, and " + atOnce
                        + " other requests are already waiting for it");
    }
}
