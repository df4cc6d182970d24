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
import java.io.InterruptedIOException;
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

    /** The responses that etcd queues for a watch. If it falls further behind, it becomes a catch-up. */
    private static final int QUEUED_REVISIONS = 128;

    /** Fits an etcd whose {@code --max-request-bytes} is up to 32 MiB. */
    private static final int MAX_FRAGMENT_BYTES = 33 << 20;

    /** Other recorders do not signal when they release memory. */
    private static final Duration MEMORY_POLL_INTERVAL = Duration.ofMillis(100);

    private static final int LEASES_AT_ONCE = 64;
    private static final Duration MAX_CLOCK_STEP = Duration.ofMinutes(1);
    private static final Duration WATCH_TIMEOUT = Duration.ofSeconds(30);

    /** etcd is slow to split a response of many small changes. */
    private static final Duration FRAGMENT_TIMEOUT = Duration.ofMinutes(2);

    /** A response was over the limit, though each of its revisions may be within it. */
    static final class ResponseTooLargeException extends IOException {
        private static final long serialVersionUID = 1L;
    }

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
    private final boolean fragments;
    private final Duration watchTimeout;
    private volatile boolean compactedAtStart;
    private volatile boolean created;
    private volatile boolean recognized;
    private volatile boolean needsMemory;
    private volatile boolean heldBack;
    private volatile @Nullable IOException failure;
    private long catchUpEnd;
    private Countdown sealDue = Countdown.of(Duration.ZERO);
    private Countdown idleDue = Countdown.of(Duration.ZERO);
    private volatile Countdown watchDue = Countdown.of(WATCH_TIMEOUT);
    private long awaitedRevision;
    private long arrivingBytes;
    private long arrivingRows;

    WatchSession(
            RecorderOptions options,
            RecorderState state,
            SegmentUploader uploader,
            EtcdConnection etcd,
            Timeline timeline,
            boolean fragments) {
        this.options = options;
        this.state = state;
        this.uploader = uploader;
        this.etcd = etcd;
        this.timeline = timeline;
        this.start = timeline.revision();
        this.fragments = fragments;
        this.watchTimeout = fragments ? FRAGMENT_TIMEOUT : WATCH_TIMEOUT;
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
        // gRPC holds a whole response outside the heap, for each recorder.
        int limit = fragments ? Math.max(MAX_FRAGMENT_BYTES, options.maxMessageBytes()) : options.maxMessageBytes() / 2;
        try (var _ = etcd.watch(skipStart ? start + 1 : start, limit, fragments, this)) {
            boolean mustRepeat = repeats && !timeline.next().lastChanges().isEmpty();
            if (!state.await(watchTimeout, () -> failure != null || (mustRepeat ? recognized : created))) {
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
            state.await(
                    markDue.left(), () -> failure != null || state.closing || timeline.isUrgent() || canFreeMemory());
        }
        if (!state.fenced) {
            long end = mark();
            uploader.endAt(timeline.next().id(), end);
            state.await(options.callTimeout(), () -> failure != null || timeline.revision() >= end);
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

    /** Ties the time to etcd's revision, and returns that. */
    private long mark() throws IOException {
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
            watchDue = Countdown.of(watchTimeout);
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
            return revision;
        }
        var mark = new TimeMark(sent, answered, revision, 0, 0);
        timeline.addMark(mark);
        uploader.marked(timeline.next().id(), mark);
        state.clear(Part.WATCH);
        return revision;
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
                || canFreeMemory()
                || (sealDue.isOver() && timeline.hasChanges())
                || timeline.next().marks().getLast().sent().isBefore(state.flushUntil);
        return timeline.isFull() || (due && uploader.isIdle() && timeline.canSeal());
    }

    private boolean canFreeMemory() {
        return needsMemory
                && uploader.isIdle()
                && timeline.revision() > timeline.next().afterRevision();
    }

    private void seal(long upTo) throws IOException {
        long sealed = timeline.next().afterRevision();
        if (heldBack) {
            heldBack = needsMemory;
            long current = etcd.kv().linearizableRevision(options.callTimeout());
            if (current - sealed >= QUEUED_REVISIONS) {
                heldBack = true;
                catchUpEnd = current + 1;
            }
        }
        // A compaction between two responses of a catch-up can cut a revision without an error.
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

    /** Holds the watch back until earlier changes are stored. */
    @Override
    public void reserve(Row row) throws IOException {
        arrivingBytes += row.bytes().size();
        arrivingRows++;
        if (Math.max(arrivingBytes, arrivingRows * Timeline.ROW_OVERHEAD) > options.maxMessageBytes()) {
            stop(new EndedException(OVERSIZED));
        }
        // A row that waits is not counted, so a very large one is fetched again instead.
        if (!tryReserve(row) && (row.bytes().size() > MemoryShare.ONE_VALUE || !awaitMemory(row))) {
            stop(new QueueFullException());
        }
        requireWatch();
        watchDue = Countdown.of(watchTimeout);
    }

    private synchronized boolean tryReserve(Row row) {
        return failure != null || timeline.tryReserve(row);
    }

    private boolean awaitMemory(Row row) throws InterruptedIOException {
        needsMemory = true;
        heldBack = true;
        state.signal();
        // Outlasts the uploader's first four retries.
        var limit = Countdown.of(options.retryInterval().multipliedBy(16));
        try {
            while (!limit.isOver()) {
                if (state.await(MEMORY_POLL_INTERVAL, () -> tryReserve(row))) {
                    return true;
                }
            }
            return false;
        } catch (InterruptedException _) {
            throw new InterruptedIOException();
        } finally {
            needsMemory = false;
        }
    }

    @Override
    public synchronized void received(List<Row> rows) {
        boolean starting = !recognized;
        created = true;
        arrivingBytes = 0;
        arrivingRows = 0;
        try {
            if (failure == null && !rows.isEmpty()) {
                List<Row> repeated = rows.stream()
                        .takeWhile(row -> starting && row.revision() == start)
                        .toList();
                if (starting && !timeline.recognize(repeated, compactedAtStart)) {
                    throw new EndedException("etcd was restored: it has other changes at revision " + start);
                }
                timeline.addRows(rows.subList(repeated.size(), rows.size()));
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
            stop(EtcdWatch.isOversized(cause) ? new ResponseTooLargeException() : cause);
        }
    }

    private synchronized void stop(IOException cause) {
        if (failure == null) {
            failure = cause;
        }
        state.signal();
    }
}
