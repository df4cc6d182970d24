package dev.rekindle.snapshot;

/**
 * Collects a checksum of each row of bucket {@code key} leaf by leaf, both live and stale, in 5 to 8 bytes per row. Drops
 * everything if the budget is exceeded. Not thread-safe.
 *
 * <pre>
 *   row = key crc(4)        key: row key, relative to the row before in the same leaf; the first to itself
 * </pre>
 */
final class ChecksumBuffer {
    private final long budget;
    private ChunkedBuffer rows = new ChunkedBuffer();
    private boolean overBudget;

    /** Creates a buffer with a memory budget in bytes. */
    ChecksumBuffer(long budget) {
        this.budget = budget;
    }

    /** Creates an empty buffer with the same budget. */
    ChecksumBuffer sibling() {
        return new ChecksumBuffer(budget);
    }

    /** Returns the position of the next row, or {@link LeafSummary#NO_POINTER} if the rows were dropped. */
    long position() {
        return overBudget ? LeafSummary.NO_POINTER : rows.size();
    }

    /** Returns whether the budget was exceeded and the rows were dropped. */
    boolean isOverBudget() {
        return overBudget;
    }

    /** Adds a row. {@code base} is the main revision that its key is relative to. */
    void add(int crc, long base, byte[] rowKey, int from, int to) {
        if (!overBudget) {
            RowKey.write(rows, base, rowKey, from, to);
            rows.putInt(crc);
            checkBudget();
        }
    }

    /** Appends the rows of another buffer, and returns their position. */
    long append(ChecksumBuffer other) {
        long position = position();
        overBudget |= other.overBudget;
        if (!overBudget) {
            rows.putAll(other.rows);
        }
        checkBudget();
        return position;
    }

    /** Discards the rows from {@code position} on. */
    void truncate(long position) {
        if (!overBudget) {
            rows.truncate(position);
        }
    }

    /** Copies the rows of a live leaf. */
    void copy(PageRecord.Leaf leaf, RowChecksums.Builder target) {
        ChunkedBuffer.Reader reader = rows.read(leaf.checksums());
        long main = leaf.first().main();
        for (int i = 0; i < leaf.count(); i++) {
            RowKey key = RowKey.read(reader, main);
            target.add(key, reader.getInt());
            main = key.main();
        }
    }

    private void checkBudget() {
        if (overBudget || rows.memory() > budget) {
            overBudget = true;
            rows = new ChunkedBuffer();
        }
    }
}
