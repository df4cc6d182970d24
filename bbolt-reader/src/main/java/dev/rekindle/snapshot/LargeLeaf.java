package dev.rekindle.snapshot;

import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.LIMIT;

import dev.rekindle.bbolt.PageLayout;
import dev.rekindle.bbolt.SnapshotCorruptException;
import java.util.zip.CRC32C;

/**
 * A leaf too large to keep in memory. Its element table is stored, and its keys and values are verified as they stream
 * by. They must be in order and contiguous, as bbolt has always written them, and must not include an entry whose value
 * the scan needs.
 */
final class LargeLeaf implements SpanningPage {
    private final PageImage table;
    private final int tableEnd;
    private final long overflow;
    private final RowScan rows;
    private final PageKeyTracker keys = new PageKeyTracker();
    private final CRC32C crc = new CRC32C();

    /** Bytes of the page consumed so far. */
    private long consumed;

    private int index;
    private long length;
    private boolean inRow;
    private byte[] key = new byte[0];
    private byte[] keyBefore = new byte[0];

    /**
     * Starts a leaf.
     *
     * @param header the page's first piece, with its header
     * @param size bytes of the page with all its overflow
     * @param rows a scan from {@link RowScan#fork}
     */
    LargeLeaf(PageImage header, long size, RowScan rows) throws SnapshotCorruptException {
        this.overflow = header.overflow();
        this.tableEnd = new PageImage(header.bytes(), header.from(), size, header.page(), header.offset()).tableEnd();
        this.table = new PageImage(new byte[tableEnd], 0, size, header.page(), header.offset());
        this.rows = rows;
        rows.startLeaf();
    }

    @Override
    public long page() {
        return table.page();
    }

    @Override
    public long overflow() {
        return overflow;
    }

    @Override
    public long memory() {
        return tableEnd + 2L * PageLayout.LONGEST_KEY;
    }

    @Override
    public void accept(byte[] bytes, int from, int count) throws SnapshotCorruptException {
        int to = from + count;
        for (int at = from; at < to; ) {
            int n = step(bytes, at, to - at);
            at += n;
            consumed += n;
        }
    }

    /** Returns the summary once the whole page is consumed, and moves the rows to {@code all}. */
    LeafSummary summary(RowScan all) {
        LeafContent content = LeafContent.PLAIN;
        if (keys.rowKeys()) {
            content = rows.valid() ? LeafContent.ROWS : LeafContent.INVALID_ROWS;
        }
        long pointer = content == LeafContent.ROWS ? all.append(rows) : LeafSummary.NO_POINTER;
        long checksums = content == LeafContent.ROWS ? all.appendChecksums(rows) : LeafSummary.NO_POINTER;
        return new LeafSummary(keys, (int) crc.getValue(), length, content, pointer, checksums);
    }

    /** Consumes up to {@code count} bytes of one table, key, value or gap, and returns how many. */
    private int step(byte[] bytes, int at, int count) throws SnapshotCorruptException {
        if (consumed < tableEnd) {
            int n = (int) Math.min(count, tableEnd - consumed);
            System.arraycopy(bytes, at, table.bytes(), (int) consumed, n);
            if (consumed + n == tableEnd) {
                checkTable();
            }
            return n;
        }
        if (index == table.count()) {
            return count;
        }
        long keyStart = table.leafKeyStart(index, tableEnd);
        long valueStart = keyStart + table.leafKeySize(index);
        long end = valueStart + table.leafValueSize(index);
        if (consumed < keyStart) {
            return (int) Math.min(count, keyStart - consumed);
        }
        int n = (int) Math.min(count, (consumed < valueStart ? valueStart : end) - consumed);
        crc.update(bytes, at, n);
        length += n;
        if (consumed < valueStart) {
            key(bytes, at, n, (int) (consumed - keyStart), valueStart);
        } else if (inRow) {
            rows.update(bytes, at, at + n);
        }
        if (consumed + n == end) {
            endEntry();
        }
        return n;
    }

    private void key(byte[] bytes, int at, int n, int done, long valueStart) throws SnapshotCorruptException {
        int size = (int) table.leafKeySize(index);
        if (key.length < size) {
            key = new byte[size];
        }
        System.arraycopy(bytes, at, key, done, n);
        if (consumed + n < valueStart) {
            return;
        }
        if (!keys.add(key, 0, size)) {
            throw table.keyOutOfOrder(index, key, 0, size);
        }
        if (index == 0) {
            keys.copyFirst();
        }
        inRow = keys.rowKeys();
        if (inRow) {
            rows.startRow(key, 0, size, table.leafValueSize(index));
        } else if (SmallBuckets.isKnownKey(key, 0, size)) {
            throw unsupported("no entry of bucket meta, cluster or auth", "one");
        }
    }

    private void endEntry() {
        if (inRow) {
            rows.end();
        }
        inRow = false;
        byte[] spare = keyBefore;
        keyBefore = key;
        key = spare;
        index++;
    }

    private void checkTable() throws SnapshotCorruptException {
        long end = table.count() == 0 ? 0 : table.leafKeyStart(0, tableEnd);
        for (int i = 0; i < table.count(); i++) {
            if (table.leafFlags(i) != 0) {
                throw unsupported("no bucket", "element flags 0x%x".formatted(table.leafFlags(i)));
            }
            long start = table.leafKeyStart(i, tableEnd);
            if (start != end) {
                throw unsupported("keys and values in order and without gaps", "element " + i + " at byte " + start);
            }
            end = start + table.leafKeySize(i) + table.leafValueSize(i);
        }
    }

    private SnapshotCorruptException unsupported(String expected, String found) {
        return table.damage(LIMIT, "leaf of " + table.size() + " bytes", 0)
                .expected(expected)
                .found(found);
    }
}
