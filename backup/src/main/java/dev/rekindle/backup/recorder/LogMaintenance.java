package dev.rekindle.backup.recorder;

import dev.rekindle.backup.recorder.ContinuousBackup.Config;
import dev.rekindle.backup.recorder.RecorderState.Part;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.LogRetention;
import dev.rekindle.repository.log.SegmentHeader;
import dev.rekindle.repository.log.SegmentId;
import dev.rekindle.repository.log.SegmentRun;
import dev.rekindle.repository.log.SegmentSpan;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Does all that takes a listing: checks the store, asks for a base, and deletes old segments. */
final class LogMaintenance {
    /** An hour of a busy etcd. */
    private static final int MAX_RECOUNTED = 720;

    private static final Duration RECOUNT_PERIOD = Duration.ofHours(1);

    private final Config config;
    private final RecorderOptions options;
    private final RecorderState state;
    private final LogSummary summary;
    private final LogSurvey survey;
    private final AtomicBoolean backedUp = new AtomicBoolean();
    private volatile List<SegmentSpan> uncounted = List.of();
    private volatile boolean loaded;
    private volatile Countdown shorteningDue = Countdown.of(Duration.ZERO);
    private Countdown spaceCheckDue = Countdown.of(Duration.ZERO);
    private long uncheckedBytes;
    private Countdown retentionDue = Countdown.of(Duration.ZERO);
    private Countdown checkDue = Countdown.of(Duration.ZERO);
    private Countdown baseDue = Countdown.of(Duration.ZERO);
    private String listedTimeline = "";
    private boolean isKeptByStore;

    LogMaintenance(Config config, RecorderState state, LogSummary summary) {
        this.config = config;
        this.options = config.options();
        this.state = state;
        this.summary = summary;
        this.survey = new LogSurvey(config, state, summary);
    }

    /** Reads the window, and returns the newest segment. */
    synchronized Optional<SegmentId> load() throws IOException {
        LogIndex index = survey.check(true);
        List<SegmentRun> runs = index.runs();
        runs.reversed().stream().findFirst().ifPresent(run -> summary.continueFrom(run.last()));
        if (!loaded) {
            uncounted = index.aroundDamage(() -> lastHour(index.runs()));
            loaded = true;
            state.signal();
        }
        return index.layout().last();
    }

    private static List<SegmentSpan> lastHour(List<SegmentRun> runs) throws IOException {
        var spans = new ArrayList<SegmentSpan>();
        for (SegmentRun run : runs.reversed()) {
            Instant start = runs.getLast().last().end().minus(RECOUNT_PERIOD);
            SegmentSpan recent = run.from(header -> header.end().isAfter(start));
            long room = MAX_RECOUNTED - SegmentSpan.count(spans);
            spans.addFirst(recent.slice(Math.max(0, recent.count() - room), recent.count()));
        }
        return spans;
    }

    /** Counts the activity before this process started, once. */
    void recount() throws InterruptedException {
        state.await(Duration.ofDays(1), () -> loaded);
        try {
            for (SegmentSpan span : uncounted) {
                config.log().forEachHeader(span, summary::count);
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
                listMore();
                continue;
            }
            if (backedUp.getAndSet(false)) {
                flush();
                retentionDue = Countdown.of(Duration.ZERO);
            }
            String timeline = summary.timeline();
            if (!timeline.equals(listedTimeline)) {
                listedTimeline = timeline;
                baseDelay.reset();
                baseDue = Countdown.of(Duration.ZERO);
                retentionDue = baseDue;
            }
            try {
                checkDue = Countdown.of(options.checkInterval());
                if (retentionDue.isOver() || needsBase()) {
                    retentionDue = Countdown.of(options.retentionInterval());
                    shorteningDue = Countdown.of(Duration.ZERO);
                    retain(config.window());
                    state.clear(Part.RETENTION);
                    failureDelay.reset();
                } else {
                    check(false);
                }
            } catch (IOException | RuntimeException e) {
                state.report(Part.RETENTION, "the change log cannot be listed or pruned: " + e.getMessage());
                retentionDue = Countdown.of(failureDelay.next());
            }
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

    /** Checks the store at a stop. An earlier check stands if that fails. */
    void checkOnceMore() {
        try {
            if (loaded && !state.fenced && !state.isFailing(Part.STORE)) {
                var _ = check(false);
            }
        } catch (IOException | RuntimeException _) {
            // The stop has reported a store that is away.
        }
    }

    private synchronized void listMore() {
        try {
            if (loaded && !state.fenced && !state.isFailing(Part.RETENTION) && survey.isIncomplete()) {
                survey.listMore();
            }
        } catch (IOException | RuntimeException _) {
            // The next check reports a store that cannot be listed.
        }
    }

    private boolean isDue() {
        return loaded
                && !state.fenced
                && (backedUp.get()
                        || retentionDue.isOver()
                        || checkDue.isOver()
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

    /** Returns what the store holds, unless another recorder has taken over. */
    private synchronized Optional<LogIndex> check(boolean afresh) throws IOException {
        LogIndex index = survey.check(afresh);
        // Two recorders that each started a timeline never write the same segment. The older timeline yields.
        if (state.watching
                && !index.runs().isEmpty()
                && index.runs().getLast().last().id().timeline().compareTo(state.timeline) > 0) {
            state.fenced = true;
            return Optional.empty();
        }
        return Optional.of(index);
    }

    /** Applies a window, and returns whether it deleted segments. */
    private synchronized boolean retain(Duration window) throws IOException {
        Optional<LogIndex> index = check(true);
        if (index.isEmpty()) {
            return false;
        }
        LogRetention.Outcome outcome = LogRetention.plan(
                        index.get(), options.clock().instant(), window, config.ownedSince())
                .applyAsAllowed(config.log());
        // A lock that outlasts the window denies a deletion in every pass. That is no fault, and is said once.
        outcome.denied()
                .filter(_ -> !isKeptByStore)
                .ifPresent(denied -> state.event("old changes stay: " + denied.getMessage()));
        isKeptByStore = outcome.denied().isPresent();
        survey.deleted(index.get(), outcome.deleted());
        return outcome.segments() > 0;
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
