package dev.rekindle.backup.recorder;

import dev.rekindle.backup.recorder.RecorderState.Part;
import dev.rekindle.backup.recorder.Timeline.EndedException;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.EtcdWatch;
import dev.rekindle.etcd.EtcdWatch.Row;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.log.TimeMark;
import dev.rekindle.snapshot.HashKv;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Continues a timeline over one watch of one member, until either ends. */
final class WatchSession implements EtcdWatch.Listener {
    static final String COMPACTED = "etcd compacted revisions before they were recorded";
    static final String OVERSIZED = "etcd sent more changes at once than the recorder's memory allows";

    /** The most revisions in one response of etcd. */
    private static final int BATCH_REVISIONS = 1000;

    private static final int LEASES_AT_ONCE = 64;
    private static final Duration MAX_CLOCK_STEP = Duration.ofMinutes(1);
    private static final Duration WATCH_TIMEOUT = Duration.ofSeconds(30);

    /** The changes do not fit in memory until earlier ones are stored. */
    static final class QueueFullException extends IOException {
        private static final long serialVersionUID = 1L;

        QueueFullException() {
            super("changes arrive faster than they are stored; check the store, or give the recorder more memory");
        }
    }

    private final RecorderOptions options;
    private final RecorderState state;
    private final SegmentUploader uploader;
    private final EtcdConnection etcd;
    private final Timeline timeline;
    private final long start;
    private volatile boolean compactedAtStart;
    private volatile boolean created;
    private volatile boolean recognized;
    private volatile @Nullable IOException failure;
    private long catchUpEnd;
    private Countdown sealDue = Countdown.of(Duration.ZERO);
    private Countdown idleDue = Countdown.of(Duration.ZERO);
    private Countdown watchDue = Countdown.of(WATCH_TIMEOUT);
    private long awaitedRevision;

    WatchSession(
            RecorderOptions options,
            RecorderState state,
            SegmentUploader uploader,
            EtcdConnection etcd,
            Timeline timeline) {
        this.options = options;
        this.state = state;
        this.uploader = uploader;
        this.etcd = etcd;
        this.timeline = timeline;
        this.start = timeline.revision();
    }

    /** Records until the recorder is closed or fenced. {@code current} is etcd's revision. */
    void run(long current) throws IOException, InterruptedException {
        compactedAtStart = start > 1 && etcd.kv().isCompacted(start - 1, options.callTimeout());
        catchUpEnd = current - start >= BATCH_REVISIONS ? current : 0;
        // The start of a new timeline may be the very revision that was too large.
        boolean skipStart = timeline.next().cause().equals(Optional.of(OVERSIZED));
        boolean repeats = start > 1 && !compactedAtStart && !skipStart;
        Thread checkpoints =
                Thread.ofVirtual().unstarted(new CheckpointPoller(options, state, etcd, this::addCheckpoint));
        try (var _ = etcd.watch(skipStart ? start + 1 : start, options.maxMessageBytes(), this)) {
            boolean mustRepeat = repeats && !timeline.next().lastChanges().isEmpty();
            if (!state.await(WATCH_TIMEOUT, () -> failure != null || (mustRepeat ? recognized : created))) {
                throw stalled();
            }
            state.await(
                    repeats ? options.callTimeout() : options.markInterval(),
                    () -> failure != null || recognized || start == 1);
            if (!recognized) {
                requireWatch();
            }
            state.timeline = timeline.next().id().timeline();
            state.watching = true;
            checkpoints.start();
            record();
        } finally {
            stop(new IOException("the watch is closed"));
            checkpoints.interrupt();
            finish();
        }
    }

    private void record() throws IOException, InterruptedException {
        var markDue = Countdown.of(Duration.ZERO);
        while (!state.closing && !state.fenced) {
            requireWatch();
            if (markDue.isOver()) {
                mark();
                markDue = Countdown.of(untilNextMark());
            }
            long upTo = timeline.revision();
            readLeases();
            if (isSealDue()) {
                timeline.addRaftIndex(
                        etcd.maintenance().status(options.callTimeout()).raftIndex());
                seal(upTo);
            }
            state.await(markDue.left(), () -> failure != null || state.closing || timeline.isUrgent());
        }
        if (!state.fenced) {
            mark();
            state.await(
                    options.callTimeout(),
                    () -> failure != null
                            || timeline.revision() >= timeline.lastMark().revision());
        }
    }

    /** Seals what has arrived, also if etcd is gone. */
    private void finish() throws IOException {
        try {
            if (state.watching && !state.fenced && timeline.canSeal()) {
                try {
                    readLeases();
                } catch (EtcdException _) {
                    // A restore estimates their times, and says so.
                }
                seal(timeline.revision());
            }
        } finally {
            timeline.dropPending();
            state.watching = false;
            state.signal();
        }
    }

    /** Aims shortly before the full second, because a time selects the last mark that was answered by then. */
    private Duration untilNextMark() {
        long interval = options.markInterval().toMillis();
        return Duration.ofMillis(interval - Math.floorMod(options.clock().millis() + interval / 10, interval));
    }

    private void mark() throws IOException {
        Instant sent = options.clock().instant();
        long revision = etcd.kv().linearizableRevision(options.callTimeout());
        Instant answered = options.clock().instant();
        // The channel reconnects by itself, so only the unbroken watch shows that this is the same etcd.
        requireWatch();
        TimeMark last = timeline.lastMark();
        if (revision < last.revision()) {
            throw new IOException("etcd " + etcd.endpoint() + " went back to revision " + revision);
        }
        if (timeline.revision() >= awaitedRevision) {
            awaitedRevision = revision;
            watchDue = Countdown.of(WATCH_TIMEOUT);
        } else if (watchDue.isOver()) {
            throw stalled();
        }
        if (answered.plus(MAX_CLOCK_STEP).isBefore(last.answered())) {
            throw new EndedException("the recorder's clock was set back");
        }
        if (sent.isBefore(last.answered()) || answered.isBefore(sent)) {
            state.report(
                    Part.WATCH,
                    "the clock was set back; changes are recorded without times until "
                            + RestoreWindow.roundUp(last.answered()));
            return;
        }
        var mark = new TimeMark(sent, answered, revision, 0, 0);
        timeline.addMark(mark);
        uploader.marked(timeline.next().id(), mark);
        state.clear(Part.WATCH);
    }

    private void readLeases() throws EtcdException {
        List<Long> unread = timeline.takeUnreadLeases();
        for (int from = 0; from < unread.size(); from += LEASES_AT_ONCE) {
            List<Long> ids = unread.subList(from, Math.min(unread.size(), from + LEASES_AT_ONCE));
            List<Long> seconds = etcd.leases().grantedSeconds(ids, options.callTimeout());
            for (int i = 0; i < ids.size(); i++) {
                timeline.addLease(ids.get(i), seconds.get(i));
            }
        }
    }

    /** A slow store gets fewer and larger segments. */
    private boolean isSealDue() {
        boolean due = idleDue.isOver()
                || (sealDue.isOver() && timeline.hasChanges())
                || timeline.next().marks().getLast().sent().isBefore(state.flushUntil);
        return timeline.isFull() || (due && uploader.isIdle() && timeline.canSeal());
    }

    private void seal(long upTo) throws IOException {
        // A compaction between two responses of a catch-up can cut a revision without an error.
        long sealed = timeline.next().afterRevision();
        if (sealed < catchUpEnd && etcd.kv().isCompacted(sealed, options.callTimeout())) {
            throw new EndedException(COMPACTED);
        }
        sealDue =
                Countdown.of(options.sealInterval().minus(options.markInterval().dividedBy(2)));
        idleDue = Countdown.of(options.idleInterval());
        try {
            do {
                uploader.add(timeline.seal(upTo));
            } while (timeline.next().afterRevision() < upTo);
        } catch (RuntimeException e) {
            // The changes are lost, so nothing may follow them.
            state.watching = false;
            throw new EndedException("a segment could not be encoded: " + e);
        }
    }

    private IOException stalled() {
        return new IOException("etcd " + etcd.endpoint() + " does not send its changes in time; check its load");
    }

    private void requireWatch() throws IOException {
        IOException known = failure;
        if (known != null) {
            throw known;
        }
    }

    private synchronized void addCheckpoint(HashKv hash) {
        if (failure == null) {
            timeline.addCheckpoint(hash);
        }
    }

    @Override
    public synchronized void received(List<Row> rows) {
        boolean starting = !recognized;
        created = true;
        try {
            if (failure == null && !rows.isEmpty()) {
                List<Row> repeated = rows.stream()
                        .takeWhile(row -> starting && row.revision() == start)
                        .toList();
                if (starting && !timeline.recognize(repeated, compactedAtStart)) {
                    throw new EndedException("etcd was restored: it has other changes at revision " + start);
                }
                if (!timeline.addRows(rows.subList(repeated.size(), rows.size()))) {
                    throw timeline.hasChanges() || !uploader.isIdle() || !starting
                            ? new QueueFullException()
                            : new EndedException(OVERSIZED);
                }
                recognized = true;
            }
        } catch (IOException e) {
            stop(e);
        }
        if (starting || state.closing || timeline.isUrgent()) {
            state.signal();
        }
    }

    @Override
    public void failed(EtcdException cause) {
        if (cause.kind() == EtcdException.Kind.COMPACTED) {
            stop(new EndedException(COMPACTED));
        } else {
            stop(EtcdWatch.isOversized(cause) ? new EndedException(OVERSIZED) : cause);
        }
    }

    private synchronized void stop(IOException cause) {
        if (failure == null) {
            failure = cause;
        }
        state.signal();
    }
}
