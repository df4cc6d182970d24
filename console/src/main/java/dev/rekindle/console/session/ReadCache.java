package dev.rekindle.console.session;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Runs one user's queries in the background, and keeps their last results. A page therefore never waits long for the API
 * server, and can show the last known state while that is silent. Thread-safe.
 */
public final class ReadCache {
    private static final int MAX_ENTRIES = 64;

    /** A page does not wait for a query that took longer than this, if it has an earlier result. */
    private static final Duration SLOW = Duration.ofMillis(500);

    /** The result of a slow query is reused for this many times its duration, which bounds the load of an open page. */
    private static final int REUSE_FACTOR = 10;

    private static final Duration MAX_REUSE = Duration.ofSeconds(30);

    /** Most recently used last. */
    private final LinkedHashMap<String, Query<?>> queries = new LinkedHashMap<>(MAX_ENTRIES, 1, true);

    /**
     * What is known about a query.
     *
     * @param time when the value was read
     * @param failure that of the latest attempt
     * @param running whether an attempt is under way
     */
    public record Result<T>(Optional<T> value, Instant time, Optional<RuntimeException> failure, boolean running) {}

    /**
     * Starts the query unless it runs or is fresh, and waits for it until the deadline. One key has one result type.
     *
     * @param costly whether a slow result may be reused for a while, as that of a long list
     */
    public <T> Result<T> read(String key, Supplier<T> supplier, boolean costly, Instant deadline) {
        Query<T> query = query(key);
        try {
            query.startIfDue(supplier, costly)
                    .get(Math.max(0, Duration.between(Instant.now(), deadline).toMillis()), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException _) {
            // The result reports that the query still runs.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return query.result();
    }

    /** Makes each next read ask the API server, so that users see their own change. */
    public synchronized void expire() {
        queries.replaceAll((_, query) -> query.expired());
    }

    @SuppressWarnings("unchecked")
    private synchronized <T> Query<T> query(String key) {
        Query<T> query = (Query<T>) queries.computeIfAbsent(key, _ -> new Query<T>());
        if (queries.size() > MAX_ENTRIES) {
            queries.pollFirstEntry();
        }
        return query;
    }

    private static final class Query<T> {
        private Optional<T> value = Optional.empty();
        private Instant time = Instant.EPOCH;
        private Optional<RuntimeException> failure = Optional.empty();
        private Instant freshUntil = Instant.MIN;
        private boolean slow;
        private CompletableFuture<?> attempt = CompletableFuture.completedFuture(null);

        /** Returns what a page should wait for. */
        synchronized CompletableFuture<?> startIfDue(Supplier<T> supplier, boolean costly) {
            if (attempt.isDone() && (!costly || Instant.now().isAfter(freshUntil))) {
                attempt = CompletableFuture.runAsync(() -> run(supplier), Thread::startVirtualThread);
            }
            return costly && slow && value.isPresent() ? CompletableFuture.completedFuture(null) : attempt;
        }

        private void run(Supplier<T> supplier) {
            Instant start = Instant.now();
            try {
                succeeded(supplier.get(), start);
            } catch (RuntimeException e) {
                failed(e);
            }
        }

        private synchronized void succeeded(T result, Instant start) {
            Duration took = Duration.between(start, Instant.now());
            value = Optional.of(result);
            time = start;
            failure = Optional.empty();
            slow = took.compareTo(SLOW) > 0;
            freshUntil = slow
                    ? Instant.now().plus(Collections.min(List.of(took.multipliedBy(REUSE_FACTOR), MAX_REUSE)))
                    : Instant.MIN;
        }

        private synchronized void failed(RuntimeException cause) {
            failure = Optional.of(cause);
            slow = false;
        }

        synchronized Result<T> result() {
            return new Result<>(value, time, failure, !attempt.isDone());
        }

        /** Returns a copy, because a running attempt may have started before the change. */
        synchronized Query<T> expired() {
            var copy = new Query<T>();
            copy.value = value;
            copy.time = time;
            copy.failure = failure;
            return copy;
        }
    }
}
