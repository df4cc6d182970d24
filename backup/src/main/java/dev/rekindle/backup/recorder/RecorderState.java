package dev.rekindle.backup.recorder;

import dev.rekindle.repository.log.StoredSegment;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/** What the threads of one continuous backup share: its problems, and a signal that something has changed. */
final class RecorderState {
    private static final int MAX_MESSAGE_LENGTH = 800;

    /** The source of a problem, most important first. */
    enum Part {
        THREAD,
        STORE,
        WATCH,
        RETENTION
    }

    /** Another recorder has written to the log. */
    volatile boolean fenced;

    /** The watch is open and continues the timeline. */
    volatile boolean watching;

    /** The timeline of the watch, which may have no stored segment yet. */
    volatile String timeline = "";

    volatile boolean closing;

    /** A mark from this time on is to be stored at once. */
    volatile Instant flushUntil = Instant.MIN;

    private final Map<Part, String> problems = new ConcurrentSkipListMap<>();
    private final AtomicReference<CountDownLatch> changed = new AtomicReference<>(new CountDownLatch(1));
    private final ContinuousBackup.Listener listener;

    RecorderState(ContinuousBackup.Listener listener) {
        this.listener = listener;
    }

    void signal() {
        changed.getAndSet(new CountDownLatch(1)).countDown();
    }

    /** Tests the condition after each signal. Returns false after the timeout. */
    boolean await(Duration timeout, BooleanSupplier condition) throws InterruptedException {
        var limit = Countdown.of(timeout);
        while (true) {
            CountDownLatch next = Objects.requireNonNull(changed.get());
            if (condition.getAsBoolean()) {
                return true;
            }
            if (!next.await(limit.left().toNanos(), TimeUnit.NANOSECONDS)) {
                return condition.getAsBoolean();
            }
        }
    }

    void report(Part part, Exception failure) {
        report(part, failure instanceof IOException ? String.valueOf(failure.getMessage()) : failure.toString());
    }

    /** Sets a problem. Only the start of a fault is an event. */
    void report(Part part, String problem) {
        String text = problem.substring(0, Math.min(problem.length(), MAX_MESSAGE_LENGTH));
        if (problems.put(part, text) == null && !closing) {
            event(text);
        }
        signal();
    }

    void clear(Part part) {
        if (problems.remove(part) != null && problems.isEmpty()) {
            event("the continuous backup has recovered");
        }
    }

    boolean isFailing(Part part) {
        return problems.containsKey(part);
    }

    Optional<String> problem() {
        return problems.values().stream().findFirst();
    }

    void storing(StoredSegment segment) {
        listener.storing(segment);
    }

    void event(String message) {
        try {
            listener.event(message);
        } catch (RuntimeException _) {
            // A lost message must not stop the recording.
        }
    }
}
