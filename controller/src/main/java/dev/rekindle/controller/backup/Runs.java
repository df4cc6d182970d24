package dev.rekindle.controller.backup;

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
 * Runs the attempts of this process, a few at a time. Namespaces take turns, and while one has all turns another gets a spare one. A store that is unavailable is
 * tried by one attempt at a time, and after all others. Thread-safe.
 */
final class Runs implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Runs.class);

    /** How many of those who wait are told when one begins; the rest look by themselves. */
    private static final int TOLD = 8;

    private static final Duration GRACE = Duration.ofSeconds(15);

    /** After a store was found to be away, others go first for so long, and one at a time tries it. */
    private static final Duration AWAY = Duration.ofMinutes(5);

    /** What the API server did not let begin is looked at again after this; most often it comes to nothing again. */
    private static final Duration NOT_BEGUN = Duration.ofSeconds(10);

    private final int concurrency;
    private final Consumer<BackupId> changed;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>(); // guarded by this
    private final Map<BackupId, Running> running = new HashMap<>(); // guarded by this
    private final Map<String, Long> away =
            new HashMap<>(); // ways, and when their store was found to be; guarded by this
    /** Namespaces with work, the one that started an attempt last at the end. */
    private final List<String> served = new ArrayList<>(); // guarded by this

    private boolean closed; // guarded by this
    private long stopped; // guarded by this

    private record Waiting(String way, Run run) {
        BackupId id() {
            return run.id();
        }

        String namespace() {
            return run.id().namespace();
        }
    }

    private record Running(Waiting from, Thread thread) {}

    /**
     * Runs.
     *
     * @param concurrency how many at a time
     * @param changed hears of every backup whose run has ended or whose position may have changed
     */
    Runs(int concurrency, Consumer<BackupId> changed) {
        this.concurrency = concurrency;
        this.changed = changed;
    }

    /**
     * Takes a run, unless one of this backup is there already or everything is about to end.
     *
     * @param way by which its bytes go: the EtcdBackupDestination, or two of them. Where one run finds a store to be away, others by the same way will, too.
     */
    synchronized void submit(String way, Run run) {
        if (!closed && !knows(run.id())) {
            waiting.add(new Waiting(way, run));
            begin();
        }
    }

    /** Whether a run of this backup waits or works. */
    synchronized boolean knows(BackupId id) {
        return running.containsKey(id)
                || waiting.stream().anyMatch(one -> one.id().equals(id));
    }

    /** Returns how many start first if namespaces take turns; empty for a backup that does not wait. */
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

    /** Ends a run, whether it waits or works; what works ends soon afterwards, and is heard of then. */
    synchronized void cancel(BackupId id, Run.Cancel why) {
        waiting.removeIf(one -> one.id().equals(id));
        Running found = running.get(id);
        if (found != null) {
            found.from().run().cancel(why);
        }
    }

    private void begin() {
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
        Map<String, Long> turns =
                running.keySet().stream().collect(Collectors.groupingBy(BackupId::namespace, Collectors.counting()));
        return waiting.stream()
                .filter(one ->
                        running.size() < concurrency || (turns.size() == 1 && !turns.containsKey(one.namespace())))
                .filter(one -> mayBegin(one.way()))
                .min(Comparator.comparing((Waiting one) -> isResting(one.way()))
                        .thenComparingLong(one -> turns.getOrDefault(one.namespace(), 0L))
                        .thenComparingInt(one -> served.indexOf(one.namespace())));
    }

    private boolean mayBegin(String way) {
        return !isResting(way)
                || running.values().stream().noneMatch(one -> one.from().way().equals(way));
    }

    private boolean isResting(String way) {
        Long since = away.get(way);
        return since != null && System.nanoTime() - since < AWAY.toNanos();
    }

    private void work(Waiting one) {
        BackupId id = one.id();
        var store = Run.Store.UNKNOWN;
        boolean refused = false;
        try {
            store = one.run().run();
        } catch (KubernetesClientException e) {
            LOG.atWarn()
                    .addKeyValue("backup", id)
                    .log("an attempt cannot begin yet: the Kubernetes API answers {}", e.getCode());
            refused = true;
        } catch (RuntimeException e) {
            LOG.atError().setCause(e).addKeyValue("backup", id).log("a backup's run ended in a defect");
        }
        ended(one, store).forEach(changed);
        if (refused) {
            sleep(NOT_BEGUN);
        }
        changed.accept(id);
    }

    /** Returns those who wait and are to be told. */
    private synchronized List<BackupId> ended(Waiting one, Run.Store store) {
        running.remove(one.id());
        if (running.isEmpty() && waiting.isEmpty()) {
            served.clear();
        }
        switch (store) {
            case AWAY -> away.put(one.way(), System.nanoTime());
            case THERE -> away.remove(one.way());
            case UNKNOWN -> {}
        }
        if (!closed) {
            begin();
        }
        return waiting.stream().limit(TOLD).map(Waiting::id).toList();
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

    /** Interrupts everything, and does not wait; nothing begins afterwards. */
    synchronized void stop() {
        if (!closed) {
            closed = true;
            stopped = System.nanoTime();
            waiting.clear();
            running.values().forEach(one -> one.from().run().cancel(Run.Cancel.SHUTDOWN));
        }
    }

    /** {@linkplain #stop Stops}, and waits until everything has cleaned up, until 15 s after that at most. */
    @Override
    public void close() {
        stop();
        List<Running> left;
        long end;
        synchronized (this) {
            left = List.copyOf(running.values());
            end = stopped + GRACE.toNanos();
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
}
