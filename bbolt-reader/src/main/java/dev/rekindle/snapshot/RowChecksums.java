package dev.rekindle.snapshot;

import java.util.Comparator;
import java.util.OptionalLong;

/**
 * The CRC-32C of each row of a snapshot, in the order of revisions and in about five bytes per row.
 *
 * <p>etcd never changes a row: it only appends rows, and deletes them by compaction. So snapshots of two members can be
 * compared although they were taken at different revisions, and before, during or after a compaction.
 */
public final class RowChecksums {
    private static final Comparator<RowKey> ORDER = Comparator.<RowKey>comparingLong(RowKey::main)
            .thenComparingLong(RowKey::sub)
            .thenComparing(RowKey::deletion);

    private final ChunkedBuffer rows;
    private final long revision;
    private final long finishedCompaction;
    private final long lastCompaction;

    /**
     * The result of a comparison.
     *
     * @param equal rows that both snapshots have, with the same checksum
     * @param differing rows with different checksums, and rows that one snapshot lacks for no reason
     * @param firstDifference the main revision of the first differing row
     */
    public record Comparison(long equal, long differing, OptionalLong firstDifference) {}

    private RowChecksums(ChunkedBuffer rows, SnapshotReport report) {
        this.rows = rows;
        this.revision = report.bootRevision();
        this.finishedCompaction = report.compactRevision().orElse(-1);
        this.lastCompaction =
                Math.max(finishedCompaction, report.scheduledCompactRevision().orElse(-1));
    }

    /** Compares the rows that both snapshots must have. */
    public Comparison compare(RowChecksums other) {
        var ours = new Cursor(rows);
        var theirs = new Cursor(other.rows);
        long equal = 0;
        long differing = 0;
        OptionalLong first = OptionalLong.empty();
        while (!ours.ended || !theirs.ended) {
            int order = ours.ended ? 1 : theirs.ended ? -1 : ORDER.compare(ours.key, theirs.key);
            RowKey key = order <= 0 ? ours.key : theirs.key;
            if (order == 0 && ours.crc == theirs.crc) {
                equal++;
            } else if (order == 0 || !(order < 0 ? other.mayLack(key, this) : mayLack(key, other))) {
                if (differing++ == 0) {
                    first = OptionalLong.of(key.main());
                }
            }
            if (order <= 0) {
                ours.next();
            }
            if (order >= 0) {
                theirs.next();
            }
        }
        return new Comparison(equal, differing, first);
    }

    /**
     * Returns whether a healthy member can lack a row that {@code other} has: it is newer than this snapshot, or a
     * compaction that the other has not finished may have deleted it. Versions of etcd also differ in what they keep of
     * deletions and of the compacted revision itself (etcd changelogs 3.4.34 and 3.5.16).
     */
    private boolean mayLack(RowKey row, RowChecksums other) {
        boolean dependsOnVersion = row.deletion() == RowKey.Mark.DELETION || row.main() == lastCompaction;
        return row.main() > revision
                || (row.main() <= lastCompaction && (lastCompaction > other.finishedCompaction || dependsOnVersion));
    }

    /** Collects the rows of the live leaves in order. */
    static final class Builder {
        private final ChunkedBuffer rows = new ChunkedBuffer();
        private long main;

        void add(RowKey key, int crc) {
            key.write(rows, main);
            rows.putInt(crc);
            main = key.main();
        }

        RowChecksums build(SnapshotReport report) {
            return new RowChecksums(rows, report);
        }
    }

    /** Points to one row, at first to the oldest. */
    private static final class Cursor {
        private final ChunkedBuffer.Reader reader;
        private final long end;
        private RowKey key = new RowKey(0, 0, RowKey.Mark.WRITE);
        private int crc;
        private boolean ended;

        Cursor(ChunkedBuffer rows) {
            reader = rows.read(0);
            end = rows.size();
            next();
        }

        void next() {
            ended = reader.at() == end;
            if (!ended) {
                key = RowKey.read(reader, key.main());
                crc = reader.getInt();
            }
        }
    }
}
