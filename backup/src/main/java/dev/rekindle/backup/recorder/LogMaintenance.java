package dev.rekindle.backup.recorder;

import dev.rekindle.backup.recorder.ContinuousBackup.Config;
import dev.rekindle.backup.recorder.RecorderState.Part;
import dev.rekindle.repository.log.ListedSegment;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.LogRetention;
import dev.rekindle.repository.log.SegmentHeader;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Does all that takes a listing: reads the window, asks for a base, and deletes old segments. */
final class LogMaintenance {
    /** An hour of a busy etcd. */
    private static final int MAX_RECOUNTED = 720;

    private static final Duration RECOUNT_PERIOD = Duration.ofHours(1);

    private final Config config;
    private final RecorderOptions options;
    private final RecorderState state;
    private final LogSummary summary;
    private final AtomicBoolean backedUp = new AtomicBoolean();
    private volatile List<ListedSegment> uncounted = List.of();
    private volatile boolean loaded;
    private volatile Countdown shorteningDue = Countdown.of(Duration.ZERO);
    private Countdown spaceCheckDue = Countdown.of(Duration.ZERO);
    private long uncheckedBytes;
    private Countdown retentionDue = Countdown.of(Duration.ZERO);
    private Countdown baseDue = Countdown.of(Duration.ZERO);
    private String listedTimeline = "";

    LogMaintenance(Config config, RecorderState state, LogSummary summary) {
        this.config = config;
        this.options = config.options();
        this.state = state;
        this.summary = summary;
    }

    /** Reads the window, and returns the newest segment. */
    synchronized Optional<ListedSegment> load() throws IOException {
        LogIndex index = summary.list(config.log());
        index.runs().reversed().stream().findFirst().ifPresent(run -> summary.continueFrom(run.last()));
        List<ListedSegment> newestFirst = index.segments().reversed();
        if (!loaded) {
            uncounted = newestFirst.stream()
                    .limit(MAX_RECOUNTED)
                    .takeWhile(each -> each.object()
                            .lastModified()
                            .plus(RECOUNT_PERIOD)
                            .isAfter(newestFirst.getFirst().object().lastModified()))
                    .toList()
                    .reversed();
            loaded = true;
            state.signal();
        }
        return newestFirst.stream().findFirst();
    }

    /** Counts the activity before this process started, once. */
    void recount() throws InterruptedException {
        state.await(Duration.ofDays(1), () -> loaded);
        try {
            for (ListedSegment segment : uncounted) {
                summary.count(config.log().header(segment).header());
            }
        } catch (IOException _) {
            // Only the chart is incomplete.
        }
        uncounted = List.of();
    }

    void backupCompleted() {
        backedUp.set(true);
        state.signal();
    }

    void run(ContinuousBackup.Listener listener) throws InterruptedException {
        var baseDelay = new RetryDelay(options, 60, 1800);
        var failureDelay = new RetryDelay(options, 2, 600);
        while (!state.closing) {
            if (!state.await(options.sealInterval(), this::isDue)) {
                continue;
            }
            if (backedUp.getAndSet(false)) {
                flush();
            }
            String timeline = summary.timeline();
            if (!timeline.equals(listedTimeline)) {
                listedTimeline = timeline;
                baseDelay.reset();
                baseDue = Countdown.of(Duration.ZERO);
            }
            try {
                retentionDue = Countdown.of(options.retentionInterval());
                retain(config.window());
                state.clear(Part.RETENTION);
            } catch (IOException | RuntimeException e) {
                state.report(Part.RETENTION, "the change log cannot be listed or pruned: " + e.getMessage());
                retentionDue = Countdown.of(failureDelay.next());
            }
            shorteningDue = Countdown.of(Duration.ZERO);
            if (needsBase() && timeline.equals(summary.timeline()) && !backedUp.get()) {
                baseDue = Countdown.of(baseDelay.next());
                try {
                    listener.baseNeeded(summary.last()
                            .flatMap(SegmentHeader::cause)
                            .orElse("the recorded changes have no full backup"));
                } catch (RuntimeException e) {
                    state.event("a full backup could not be started: " + e.getMessage());
                }
            }
        }
    }

    private boolean isDue() {
        return loaded
                && !state.fenced
                && (backedUp.get()
                        || retentionDue.isOver()
                        || !summary.timeline().equals(listedTimeline)
                        || needsBase());
    }

    private boolean needsBase() {
        return state.watching
                && !state.fenced
                && !state.closing
                && !state.isFailing(Part.STORE)
                && baseDue.isOver()
                && summary.timeline().equals(state.timeline)
                && !summary.hasBase();
    }

    /** A backup is a base only once the stored segments reach its revision. */
    private void flush() throws InterruptedException {
        Instant now = options.clock().instant();
        state.flushUntil = now;
        state.await(
                options.callTimeout().multipliedBy(3),
                () -> !state.watching
                        || summary.last()
                                .filter(last -> !last.marks().getLast().sent().isBefore(now))
                                .isPresent());
        state.flushUntil = Instant.MIN;
    }

    /** Applies a window, and returns whether it deleted segments. */
    private synchronized boolean retain(Duration window) throws IOException {
        LogIndex index = summary.list(config.log());
        // Two recorders that each started a timeline never write the same segment. The older timeline yields.
        if (state.watching
                && !index.runs().isEmpty()
                && index.runs().getLast().last().id().timeline().compareTo(state.timeline) > 0) {
            state.fenced = true;
            return false;
        }
        LogRetention plan = LogRetention.plan(index, options.clock().instant(), window);
        plan.apply(config.log());
        if (plan.expired().isEmpty()) {
            return false;
        }
        summary.list(config.log());
        return true;
    }

    /** Shortens the window until a segment fits beside the reserved space, or fails. Only the uploader calls it. */
    void requireSpace(long bytes) throws IOException {
        uncheckedBytes -= bytes;
        if (uncheckedBytes >= 0 && !spaceCheckDue.isOver()) {
            return;
        }
        long spare = spareBytes();
        if (spare < bytes && shorteningDue.isOver()) {
            for (Duration window = config.window(); spare < bytes && window.isPositive(); spare = spareBytes()) {
                window = Duration.ofMinutes(window.toMinutes() / 2);
                if (retain(window)) {
                    state.event("the store is nearly full, so the window was shortened to " + window.toMinutes()
                            + " minutes; add space");
                }
            }
            shorteningDue = Countdown.of(spare < bytes ? options.retentionInterval() : Duration.ZERO);
        }
        // Measuring a share of a volume reads all its directories, so it is done rarely while there is room.
        uncheckedBytes = (spare - bytes) / 8;
        spaceCheckDue = Countdown.of(options.retryInterval().multipliedBy(60));
        if (spare < bytes) {
            throw new IOException(config.log().location() + " has no room for changes beside the "
                    + config.reservedBytes() + " bytes that stay free; add space");
        }
    }

    private long spareBytes() throws IOException {
        return config.log().store().freeBytes(config.log().directory()).orElse(Long.MAX_VALUE) - config.reservedBytes();
    }
}
