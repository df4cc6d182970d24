package dev.rekindle.controller.backup;

import dev.rekindle.controller.backup.BackupStatuses.BackupId;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs attempts in a fixed number of slots. Namespaces are served round-robin, and while one holds all slots, another
 * gets a spare slot. An unavailable store is tried by one attempt at a time, after all others. Thread-safe.
 */
final class BackupExecutor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupExecutor.class);

    /** How many queued backups are notified when the queue moves. The rest poll. */
    private static final int MAX_NOTIFIED = 8;

    private static final Duration SHUTDOWN_GRACE = Duration.ofSeconds(15);

    /** How long a store counts as unavailable after a failure. */
    private static final Duration UNAVAILABLE_BACKOFF = Duration.ofMinutes(5);

    /** The delay after an API error at the start of an attempt, since an immediate retry usually fails too. */
    private static final Duration START_RETRY_DELAY = Duration.ofSeconds(10);

    private final int concurrency;
    private final Consumer<BackupId> changed;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>(); // guarded by this
    private final Map<BackupId, Running> running = new HashMap<>(); // guarded by this
    private final Map<String, Long> unavailableSince =
            new HashMap<>(); // when each route was found unavailable; guarded by this
    /** Namespaces with work, least recently served first. */
    private final List<String> served = new ArrayList<>(); // guarded by this

    private boolean closed; // guarded by this
    private long stopped; // guarded by this

    private record Waiting(String route, Task task) {
        BackupId id() {
            return task.id();
        }

        String namespace() {
            return task.id().namespace();
        }
    }

    private record Running(Waiting from, Thread thread) {}

    /**
     * Creates the executor.
     *
     * @param changed called when a backup's task ends or its queue position may have changed
     */
    BackupExecutor(int concurrency, Consumer<BackupId> changed) {
        this.concurrency = concurrency;
        this.changed = changed;
    }

    /**
     * Queues a task, unless the backup already has one or the executor is stopped.
     *
     * @param route the destination, or both destinations of a copy; tasks on one route share the availability of its
     *     stores
     */
    synchronized void submit(String route, Task run) {
        if (!closed && !contains(run.id())) {
            waiting.add(new Waiting(route, run));
            startTasks();
        }
    }

    /** Returns whether the backup has a queued or running task. */
    synchronized boolean contains(BackupId id) {
        return running.containsKey(id)
                || waiting.stream().anyMatch(one -> one.id().equals(id));
    }

    /** Returns how many tasks start earlier in round-robin order; empty if the backup is not queued. */
    synchronized Optional<Integer> position(BackupId id) {
        int round = waiting.stream()
                .map(Waiting::id)
                .filter(one -> one.namespace().equals(id.namespace()))
                .toList()
                .indexOf(id);
        if (round < 0) {
            return Optional.empty();
        }
        var seen = new HashMap<String, Integer>();
        boolean cameEarlier = true;
        int position = 0;
        for (Waiting one : waiting) {
            cameEarlier &= !one.id().equals(id);
            int itsRound = seen.merge(one.namespace(), 1, Integer::sum) - 1;
            if (itsRound < round || (itsRound == round && cameEarlier)) {
                position++;
            }
        }
        return Optional.of(position);
    }

    /** Removes a queued task or cancels a running one, without waiting. */
    synchronized void cancel(BackupId id, Task.CancelReason why) {
        waiting.removeIf(one -> one.id().equals(id));
        Running found = running.get(id);
        if (found != null) {
            found.from().task().cancel(why);
        }
    }

    private void startTasks() {
        while (running.size() <= concurrency) {
            Optional<Waiting> next = next();
            if (next.isEmpty()) {
                return;
            }
            waiting.remove(next.get());
            served.remove(next.get().namespace());
            served.add(next.get().namespace());
            Thread thread = Thread.ofVirtual().name("backup " + next.get().id()).unstarted(() -> work(next.get()));
            running.put(next.get().id(), new Running(next.get(), thread));
            thread.start();
        }
    }

    private Optional<Waiting> next() {
        Map<String, Long> slots =
                running.keySet().stream().collect(Collectors.groupingBy(BackupId::namespace, Collectors.counting()));
        return waiting.stream()
                .filter(one ->
                        running.size() < concurrency || (slots.size() == 1 && !slots.containsKey(one.namespace())))
                .filter(one -> mayStart(one.route()))
                .min(Comparator.comparing((Waiting one) -> isBackingOff(one.route()))
                        .thenComparingLong(one -> slots.getOrDefault(one.namespace(), 0L))
                        .thenComparingInt(one -> served.indexOf(one.namespace())));
    }

    private boolean mayStart(String route) {
        return !isBackingOff(route)
                || running.values().stream().noneMatch(one -> one.from().route().equals(route));
    }

    private boolean isBackingOff(String route) {
        Long since = unavailableSince.get(route);
        return since != null && System.nanoTime() - since < UNAVAILABLE_BACKOFF.toNanos();
    }

    private void work(Waiting one) {
        BackupId id = one.id();
        var store = Task.StoreHealth.UNKNOWN;
        boolean refused = false;
        try {
            store = one.task().run();
        } catch (KubernetesClientException e) {
            LOG.atWarn()
                    .addKeyValue("backup", id)
                    .log("cannot start the attempt yet: the Kubernetes API returned {}", e.getCode());
            refused = true;
        } catch (RuntimeException e) {
            LOG.atError().setCause(e).addKeyValue("backup", id).log("a backup task failed unexpectedly");
        }
        ended(one, store).forEach(changed);
        if (refused) {
            sleep(START_RETRY_DELAY);
        }
        changed.accept(id);
    }

    /** Frees the slot and returns the queued backups to notify. */
    private synchronized List<BackupId> ended(Waiting one, Task.StoreHealth store) {
        running.remove(one.id());
        if (running.isEmpty() && waiting.isEmpty()) {
            served.clear();
        }
        switch (store) {
            case UNAVAILABLE -> unavailableSince.put(one.route(), System.nanoTime());
            case AVAILABLE -> unavailableSince.remove(one.route());
            case UNKNOWN -> {}
        }
        if (!closed) {
            startTasks();
        }
        return waiting.stream().limit(MAX_NOTIFIED).map(Waiting::id).toList();
    }

    /** Returns false if the thread is interrupted. */
    static boolean sleep(Duration time) {
        try {
            Thread.sleep(time);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Cancels all tasks without waiting, and accepts no more. */
    synchronized void stop() {
        if (!closed) {
            closed = true;
            stopped = System.nanoTime();
            waiting.clear();
            running.values().forEach(one -> one.from().task().cancel(Task.CancelReason.SHUTDOWN));
        }
    }

    /** Calls {@link #stop} and waits for the tasks to clean up, until 15 s after the first stop. */
    @Override
    public void close() {
        stop();
        List<Running> left;
        long end;
        synchronized (this) {
            left = List.copyOf(running.values());
            end = stopped + SHUTDOWN_GRACE.toNanos();
        }
        try {
            for (Running one : left) {
                one.thread()
                        .join(Duration.ofNanos(Math.max(TimeUnit.MILLISECONDS.toNanos(1), end - System.nanoTime())));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Work on one backup that waits for a slot. Any thread may call {@link #cancel}. */
    interface Task {

        enum CancelReason {
            /** The resource is being deleted, or is gone. */
            DELETED,
            /** {@code spec.timeout} has passed. */
            DEADLINE,
            /** This process is shutting down. */
            SHUTDOWN,
            /** This process stalled for so long that another controller took over. */
            TAKEN_OVER
        }

        /** What the task learned about its store. It affects the order of the queue. */
        enum StoreHealth {
            /** The store did not respond, or returned server errors. */
            UNAVAILABLE,
            AVAILABLE,
            /** The store was not contacted, or something else failed. */
            UNKNOWN
        }

        BackupId id();

        /** Does the work if the live object still calls for it. */
        StoreHealth run();

        /** Requests cancellation. The first reason wins. */
        void cancel(CancelReason why);
    }
}
