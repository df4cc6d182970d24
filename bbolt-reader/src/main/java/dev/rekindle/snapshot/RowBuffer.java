package dev.rekindle.snapshot;

/**
 * Collects the rows of bucket {@code key} leaf by leaf, both live and stale, for counting live keys and for HashKV.
 * Stores each row's fingerprint, CRC-32C, length and revision in 20 to 30 bytes, and reserves 16 more for the final key
 * set. Drops everything if the budget is exceeded. Not thread-safe.
 *
 * <pre>
 *   row = fingerprint(12) crc(4) length key        key: row key, relative to the row before in the same leaf
 * </pre>
 */
final class RowBuffer {
    /** Bytes that a row costs in {@link LiveKeys}. */
    static final int KEY_SET_BYTES_PER_ROW = 16;

    private final long budget;
    private ChunkedBuffer rows = new ChunkedBuffer();
    private long count;
    private boolean overBudget;

    /** Creates a buffer with a memory budget in bytes. */
    RowBuffer(long budget) {
        this.budget = budget;
    }

    long budget() {
        return budget;
    }

    /** Returns the position of the next row. */
    long position() {
        return rows.size();
    }

    /** Returns whether the budget was exceeded and the rows were dropped. */
    boolean isOverBudget() {
        return overBudget;
    }

    /** Returns the memory used, in bytes. */
    long memory() {
        return rows.memory();
    }

    /**
     * Adds a row.
     *
     * @param crc CRC-32C over key and value
     * @param length bytes of key and value
     * @param base the main revision of the row before in the same leaf, or 0
     */
    void add(KeyFingerprint userKey, int crc, long length, long base, byte[] rowKey, int from, int to) {
        if (overBudget) {
            return;
        }
        rows.putLong(userKey.first());
        rows.putInt(userKey.second());
        rows.putInt(crc);
        rows.putVarint(length);
        RowKey.write(rows, base, rowKey, from, to);
        count++;
        checkBudget();
    }

    /** Appends the rows of another buffer. */
    void addAll(RowBuffer other) {
        overBudget |= other.overBudget;
        if (!overBudget) {
            rows.putAll(other.rows);
            count += other.count;
        }
        checkBudget();
    }

    /** Discards the given number of rows, which start at {@code position}. */
    void truncate(long position, long discarded) {
        if (!overBudget) {
            rows.truncate(position);
            count -= discarded;
        }
    }

    /** Returns a reader at {@code position}. */
    ChunkedBuffer.Reader read(long position) {
        return rows.read(position);
    }

    private void checkBudget() {
        if (overBudget || rows.memory() + count * KEY_SET_BYTES_PER_ROW > budget) {
            overBudget = true;
            rows = new ChunkedBuffer();
        }
    }
}
