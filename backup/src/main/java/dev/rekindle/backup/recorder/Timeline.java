package dev.rekindle.backup.recorder;

import dev.rekindle.backup.recorder.ContinuousBackup.Config;
import dev.rekindle.etcd.EtcdWatch.Row;
import dev.rekindle.repository.log.Change;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.repository.log.SegmentFile;
import dev.rekindle.repository.log.SegmentHeader;
import dev.rekindle.repository.log.StoredSegment;
import dev.rekindle.repository.log.TimeMark;
import dev.rekindle.snapshot.HashKv;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The end of a timeline: what is not in a segment yet. The watch adds changes, and one other thread seals them. */
final class Timeline {
    private static final long SEAL_BYTES = 8 << 20;

    // These three keep a header below 1 MiB, because a search reads many.
    private static final int SEAL_MARKS = 2000;
    private static final int MAX_LEASES = 8000;
    private static final int MAX_CHECKPOINTS = 500;

    /** The heap that a row takes beside its bytes. */
    static final long ROW_OVERHEAD = 128;

    /** Encoding copies a segment several times, so recorders take turns. */
    private static final Object ENCODING = new Object();

    /** The timeline cannot continue. The message is the cause of the gap. */
    static final class EndedException extends IOException {
        private static final long serialVersionUID = 1L;

        EndedException(String cause) {
            super(cause);
        }
    }

    private final Config config;
    private final MemoryShare memory;
    private final ArrayDeque<Row> rows = new ArrayDeque<>();
    private final ArrayList<TimeMark> marks = new ArrayList<>();
    private final List<HashKv> checkpoints = new ArrayList<>();
    private final Map<Long, Long> leaseSeconds = new HashMap<>();
    private final Set<Long> unreadLeases = new LinkedHashSet<>();

    /** The header of the next segment, while that is empty. */
    private SegmentHeader next;

    /** Of the last sealed revision. Unlike those of a header, they cover values in an encrypted log too. */
    private List<String> fingerprints;

    private long pendingBytes;
    private long reservedBytes;
    private boolean hasNewLease;
    private long changes;
    private long deletions;

    Timeline(Config config, MemoryShare memory, SegmentHeader next) {
        this.config = config;
        this.memory = memory;
        this.next = next;
        this.fingerprints = next.lastChanges();
    }

    /** Returns the header of an empty segment that follows a sealed one. */
    static SegmentHeader after(StoredSegment sealed) {
        SegmentHeader last = sealed.header();
        return new SegmentHeader(
                last.id().next(),
                Optional.of(sealed.sha256()),
                Optional.empty(),
                last.clusterId(),
                last.raftIndex(),
                last.lastRevision(),
                last.lastRevision(),
                List.of(last.marks().getLast()),
                List.of(),
                List.of(),
                last.lastChanges());
    }

    synchronized SegmentHeader next() {
        return next;
    }

    synchronized long revision() {
        return rows.isEmpty() ? next.afterRevision() : rows.getLast().revision();
    }

    synchronized TimeMark lastMark() {
        return (marks.isEmpty() ? next.marks() : marks).getLast();
    }

    /** Returns whether a new watch repeats the last sealed revision. A new timeline learns that revision here. */
    synchronized boolean recognize(List<Row> repeated, boolean compacted) throws IOException {
        List<Change> seen = repeated.stream().map(Timeline::change).toList();
        if (!fingerprints.isEmpty()) {
            return Fingerprints.match(fingerprints, seen, compacted);
        }
        if (!seen.isEmpty() && !compacted) {
            remember(seen);
        }
        return true;
    }

    private void remember(List<Change> last) throws IOException {
        fingerprints = Fingerprints.of(last, true);
        next = next.withLastChanges(
                config.encoding().recipients().isEmpty() ? fingerprints : Fingerprints.of(last, false));
    }

    /** Takes the memory for a row of a revision that is still arriving. Returns false if there is none. */
    synchronized boolean tryReserve(Row row) {
        boolean granted = memory.tryAdd(cost(row));
        reservedBytes += granted ? cost(row) : 0;
        return granted;
    }

    /** Adds whole revisions, in exchange for the reserved memory. */
    synchronized void addRows(List<Row> added) throws EndedException {
        long last = revision();
        long bytes = 0;
        for (Row row : added) {
            if (row.revision() != last + 1 && (bytes == 0 || row.revision() != last)) {
                throw new EndedException("etcd sent revision " + row.revision() + " after " + last);
            }
            last = row.revision();
            bytes += cost(row);
        }
        memory.add(bytes - reservedBytes);
        reservedBytes = 0;
        pendingBytes += bytes;
        rows.addAll(added);
        for (Row row : added) {
            // A known lease is read again, because its ID can be reused.
            hasNewLease |= row.lease() != 0 && unreadLeases.add(row.lease()) && !leaseSeconds.containsKey(row.lease());
        }
    }

    synchronized void addMark(TimeMark mark) {
        if (marks.size() > 1 && marks.get(marks.size() - 2).revision() == mark.revision()) {
            marks.removeLast();
        }
        marks.add(mark);
    }

    synchronized void addCheckpoint(HashKv hash) {
        checkpoints.add(hash);
    }

    synchronized void addRaftIndex(long index) {
        next = next.withRaftIndex(Math.max(index, next.raftIndex()));
    }

    synchronized void addLease(long id, long seconds) {
        leaseSeconds.merge(id, seconds, (known, read) -> read > 0 ? read : known);
    }

    synchronized List<Long> takeUnreadLeases() {
        List<Long> ids = List.copyOf(unreadLeases);
        unreadLeases.clear();
        hasNewLease = false;
        return ids;
    }

    synchronized boolean isFull() {
        return pendingBytes >= Math.min(SEAL_BYTES, config.options().maxMessageBytes() / 2);
    }

    /** Returns whether there is work that cannot wait for the next mark. */
    synchronized boolean isUrgent() {
        return hasNewLease || isFull();
    }

    /** Returns whether a segment would say more than that time has passed. */
    synchronized boolean hasChanges() {
        return !rows.isEmpty()
                || !checkpoints.isEmpty()
                || lastMark().revision() > next.marks().getLast().revision();
    }

    /** Returns whether a segment would add anything. */
    synchronized boolean canSeal() {
        return next.previous().isEmpty()
                || !rows.isEmpty()
                || (!marks.isEmpty() && marks.getFirst().revision() <= revision());
    }

    /** Seals one segment, which ends at this revision or at its size limit. */
    SegmentFile seal(long upTo) throws IOException {
        synchronized (ENCODING) {
            var revisions = new ArrayList<LoggedRevision>();
            SegmentFile file = SegmentFile.seal(take(upTo, revisions), revisions, config.encoding(), config.signer());
            synchronized (this) {
                next = after(file.stored()).withLastChanges(next.lastChanges());
            }
            return file;
        }
    }

    private synchronized SegmentHeader take(long upTo, List<LoggedRevision> revisions) throws IOException {
        var taken = new ArrayList<>(next.marks());
        var leases = new TreeSet<Long>();
        long last = next.afterRevision();
        long bytes = 0;
        takeMarks(last, taken);
        while (last < upTo && bytes < SEAL_BYTES && taken.size() < SEAL_MARKS && leases.size() < MAX_LEASES / 2) {
            last++;
            var revision = new ArrayList<Change>();
            while (!rows.isEmpty() && rows.getFirst().revision() == last) {
                Row row = rows.remove();
                revision.add(change(row));
                leases.add(row.lease());
                bytes += cost(row);
                changes++;
                deletions += row.deletion() ? 1 : 0;
            }
            revisions.add(new LoggedRevision(last, revision));
            takeMarks(last, taken);
        }
        pendingBytes -= bytes;
        memory.add(-bytes);
        if (!revisions.isEmpty()) {
            remember(revisions.getLast().changes());
        }
        long end = last;
        SegmentHeader header = next.withLastRevision(end)
                .withMarks(taken)
                .withCheckpoints(checkpoints.stream()
                        .filter(hash -> hash.revision() <= end)
                        .limit(MAX_CHECKPOINTS)
                        .toList())
                .withLeases(leases.stream()
                        .filter(id -> id != 0)
                        // Only one revision with thousands of leases gets here. A restore estimates the others.
                        .limit(MAX_LEASES)
                        .map(id -> new SegmentHeader.LeaseTime(id, leaseSeconds.getOrDefault(id, 0L)))
                        .toList());
        checkpoints.removeAll(header.checkpoints());
        leaseSeconds.keySet().retainAll(rows.stream().map(Row::lease).collect(Collectors.toSet()));
        // The watch goes on while the segment is encoded.
        next = next.withLastRevision(end).withAfterRevision(end);
        return header;
    }

    private void takeMarks(long upTo, List<TimeMark> taken) {
        while (!marks.isEmpty() && marks.getFirst().revision() <= upTo) {
            TimeMark mark = marks.removeFirst();
            taken.add(new TimeMark(mark.sent(), mark.answered(), mark.revision(), changes, deletions));
            changes = 0;
            deletions = 0;
        }
    }

    /** Drops what is not sealed. The next connection may find another history after the sealed revision. */
    synchronized void dropPending() {
        rows.clear();
        marks.clear();
        checkpoints.clear();
        takeUnreadLeases();
        memory.add(-pendingBytes - reservedBytes);
        pendingBytes = 0;
        reservedBytes = 0;
    }

    private static Change change(Row row) {
        return new Change(row.deletion(), row.bytes());
    }

    private static long cost(Row row) {
        return row.bytes().size() + ROW_OVERHEAD;
    }
}
