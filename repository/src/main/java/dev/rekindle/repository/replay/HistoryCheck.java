package dev.rekindle.repository.replay;

import com.google.protobuf.ByteString;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.encoding.EncodingException;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.snapshot.HashKv;
import dev.rekindle.snapshot.KeyValue;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The first pass: checks that the changes continue the base, and selects the rows that a compaction keeps. */
final class HistoryCheck {
    /** Kubernetes' next checkpoint is recorded within about 11 minutes. */
    private static final Duration MAX_TIME_BEYOND = Duration.ofMinutes(20);

    private static final long MAX_BYTES_BEYOND = 1L << 30;

    /**
     * The rows to write, by their numbers in the {@link RowIndex}.
     *
     * @param kept the rows up to the compaction that survive it
     * @param live the rows that a read at the target sees
     */
    record Selection(long target, long compaction, BitSet kept, BitSet live, long changes, long verifiedRevision) {}

    private final BaseSnapshot base;
    private final RowIndex rows;
    private final long target;
    private final long compaction;
    private final Checkpoints checkpoints;

    /** For each live key, its row in the upper half and its {@link #versionHash} in the lower. */
    private final KeyTable keys = new KeyTable();

    /** etcd keeps the deletions at the compacted revision, for a watch that starts there. */
    private final Map<ByteString, Integer> keptDeletions = new HashMap<>();

    private long last;
    private long changes;
    private long bytesBeyond;
    private Instant readUntil = Instant.MAX;

    HistoryCheck(BaseSnapshot base, RowIndex rows, SnapshotBuilder.Target target) {
        this.base = base;
        this.rows = rows;
        this.target = target.revision();
        this.compaction = Math.max(base.compaction(), target.compaction());
        this.checkpoints = new Checkpoints(base, target.revision());
        this.last = base.revision();
    }

    Selection run(ChangeSource source, List<HashKv> backupHashes) throws IOException {
        checkpoints.addAll(backupHashes);
        RowReader.forEach(base.rows(), row -> index(row, row.parse()));
        try {
            source.read(this::visit);
        } catch (LogException | EncodingException | SnapshotCorruptException | ObjectStoreException e) {
            // What follows the target only serves to confirm it.
            if (last < target || Thread.currentThread().isInterrupted()) {
                throw e;
            }
        }
        if (last < target) {
            throw missing();
        }
        BitSet kept = rows.liveAt(compaction);
        keptDeletions.values().forEach(kept::set);
        return new Selection(target, compaction, kept, rows.liveAt(target), changes, checkpoints.verify(rows, last));
    }

    private boolean visit(ChangeSource.Batch batch) throws IOException {
        checkpoints.addAll(batch.checkpoints());
        for (LoggedRevision revision : batch.revisions()) {
            if (revision.number() > base.revision()) {
                apply(revision);
            } else if (!base.agreesWith(revision)) {
                throw LogException.foreignBase(revision.number());
            }
        }
        if (last < target) {
            return true;
        }
        readUntil = Collections.min(List.of(readUntil, batch.end().plus(MAX_TIME_BEYOND)));
        return !checkpoints.coverTarget(last) && batch.end().isBefore(readUntil) && bytesBeyond < MAX_BYTES_BEYOND;
    }

    private void apply(LoggedRevision revision) throws IOException {
        if (revision.number() != last + 1) {
            throw missing();
        }
        for (int i = 0; i < revision.changes().size(); i++) {
            StoredRow row = StoredRow.of(revision, i);
            KeyValue content = row.parse();
            if (!continues(row, content, index(row, content))) {
                throw new LogException(
                        LogException.Reason.MISMATCH,
                        "a change at revision " + row.revision()
                                + " does not continue the versions of its key, so an earlier one is missing or of another history; restore an earlier revision, or a later full backup");
            }
            if (row.revision() <= target) {
                changes++;
            } else {
                bytesBeyond += row.value().byteSize();
            }
        }
        last++;
    }

    /** Adds a row, and returns the previous entry of its key. */
    private long index(StoredRow row, KeyValue content) throws IOException {
        int number = rows.next();
        long previous = keys.put(
                content.keyBytes(),
                row.isDeletion()
                        ? KeyTable.ABSENT
                        : ((long) number << Integer.SIZE) | Integer.toUnsignedLong(versionHash(content)));
        rows.add(row, (int) (previous >>> Integer.SIZE));
        if (row.revision() == compaction) {
            ByteString key = ByteString.copyFrom(content.keyBytes());
            if (row.isDeletion()) {
                keptDeletions.put(key, number);
            } else {
                keptDeletions.remove(key);
            }
        }
        return previous;
    }

    private static boolean continues(StoredRow row, KeyValue content, long previous) {
        if (row.isDeletion()) {
            return previous != KeyTable.ABSENT;
        }
        return content.modRevision() == row.revision()
                && (previous == KeyTable.ABSENT
                        ? content.version() == 1 && content.createRevision() == row.revision()
                        : versionHash(content) == (int) previous + 1);
    }

    /** Combines create revision and version in a number that each write raises by one. */
    private static int versionHash(KeyValue content) {
        return Long.hashCode(content.createRevision() * 0x9E3779B97F4A7C15L) + (int) content.version();
    }

    private LogException missing() {
        return new LogException(
                LogException.Reason.DAMAGED,
                "revision " + (last + 1) + " is missing from the recorded changes; restore revision " + last
                        + ", or a later full backup");
    }
}
