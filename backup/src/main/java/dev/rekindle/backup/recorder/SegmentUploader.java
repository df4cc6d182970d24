package dev.rekindle.backup.recorder;

import dev.rekindle.backup.recorder.ContinuousBackup.Config;
import dev.rekindle.backup.recorder.RecorderState.Part;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.log.SegmentFile;
import dev.rekindle.repository.log.SegmentId;
import dev.rekindle.repository.log.TimeMark;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Stores sealed segments in order, and repeats each until the store has it. */
final class SegmentUploader {
    private final Config config;
    private final RecorderState state;
    private final MemoryShare memory;
    private final LogSummary summary;
    private final LogMaintenance maintenance;
    private final Queue<SegmentFile> queue = new ConcurrentLinkedQueue<>();

    /** etcd's revision when the recorder stopped. */
    private record End(String timeline, long revision) {}

    private volatile Optional<End> end = Optional.empty();

    SegmentUploader(
            Config config, RecorderState state, MemoryShare memory, LogSummary summary, LogMaintenance maintenance) {
        this.config = config;
        this.state = state;
        this.memory = memory;
        this.summary = summary;
        this.maintenance = maintenance;
    }

    void add(SegmentFile file) {
        memory.add(file.bytes().size());
        queue.add(file);
        state.signal();
    }

    /** Notes a mark that is not stored yet, but may show that all changes are. */
    void marked(SegmentId next, TimeMark mark) {
        summary.marked(next.timeline(), mark);
    }

    boolean isIdle() {
        return queue.isEmpty();
    }

    /** Waits until all is stored, however slowly. Returns false if the store fails, or takes no segment for a minute. */
    boolean drain() throws InterruptedException {
        for (int before = Integer.MAX_VALUE; !isIdle() && queue.size() < before; ) {
            before = queue.size();
            state.await(Duration.ofMinutes(1), () -> isIdle() || state.isFailing(Part.STORE));
        }
        return isIdle();
    }

    void endAt(SegmentId next, long revision) {
        end = Optional.of(new End(next.timeline(), revision));
    }

    /** Describes what a stop loses. Only etcd's own answer at the stop shows that it loses nothing. */
    Optional<String> unstored() {
        Optional<End> known = end;
        boolean complete = summary.last()
                .flatMap(last -> known.filter(
                        etcd -> etcd.timeline().equals(last.id().timeline()) && etcd.revision() <= last.lastRevision()))
                .isPresent();
        if (complete || state.fenced) {
            return Optional.empty();
        }
        return Optional.of(known.map(
                                etcd -> "the recorder stopped before its last changes were stored: etcd is at revision "
                                        + etcd.revision() + ", and ")
                        .orElse("the recorder stopped while it was not following etcd, so changes may not be stored: ")
                + describeBacklog());
    }

    /** Names the last stored revision, and why no later one is stored. */
    String describeBacklog() {
        return summary.last()
                        .map(last -> "the last stored revision is " + last.lastRevision())
                        .orElse("no stored revision is known")
                + ": "
                + (isIdle() || state.isFailing(Part.STORE)
                        ? state.problem().orElse("etcd has not sent its changes in time")
                        : "the store has not answered in time");
    }

    /** Drops the newest first, so that a running upload leaves no hole. */
    void discard() {
        List.copyOf(queue).reversed().forEach(this::remove);
    }

    private void remove(SegmentFile file) {
        if (queue.remove(file)) {
            memory.add(-file.bytes().size());
        }
        state.signal();
    }

    void run() throws InterruptedException {
        var delay = new RetryDelay(config.options(), 1, 8);
        while (!Thread.currentThread().isInterrupted()) {
            state.await(Duration.ofDays(1), () -> !isIdle() && !state.fenced);
            try {
                storeNext();
                state.clear(Part.STORE);
            } catch (IOException | RuntimeException e) {
                state.report(Part.STORE, e);
                // A stop has no time for a long delay.
                if (state.await(delay.next(), () -> state.closing)) {
                    Thread.sleep(config.options().retryInterval());
                }
            }
        }
    }

    private void storeNext() throws IOException {
        SegmentFile file = queue.peek();
        if (file == null) {
            return;
        }
        maintenance.requireSpace(file.bytes().size());
        state.storing(file.stored());
        try {
            config.log().append(file);
        } catch (ObjectStoreException e) {
            if (e.kind() != ObjectStoreException.Kind.ALREADY_EXISTS) {
                throw e;
            }
            state.fenced = true;
            discard();
            return;
        }
        summary.stored(file.stored().header(), file.bytes().size());
        remove(file);
    }
}
