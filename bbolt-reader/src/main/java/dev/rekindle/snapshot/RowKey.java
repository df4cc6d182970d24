package dev.rekindle.snapshot;

/**
 * A decoded key of bucket {@code key}. Decoding is lossless, so any key of this form can be stored compactly, even a
 * user name that only happens to look like a revision.
 *
 * @param main never negative
 * @param sub never negative
 * @param deletion whether the key ends in {@code 't'}
 */
record RowKey(long main, long sub, Mark deletion) {
    private static final int SEPARATOR_OFFSET = 8;
    private static final int SUB_OFFSET = 9;
    private static final int MARK_OFFSET = 17;

    /** Whether a row is a write or a deletion. */
    enum Mark {
        WRITE,
        DELETION
    }

    /** Returns whether the bytes have the form of a row key. */
    static boolean is(byte[] bytes, int from, int to) {
        int length = to - from;
        return (length == Revision.KEY_LENGTH
                        || (length == Revision.TOMBSTONE_LENGTH && bytes[from + MARK_OFFSET] == 't'))
                && bytes[from + SEPARATOR_OFFSET] == '_'
                && bytes[from] >= 0
                && bytes[from + SUB_OFFSET] >= 0;
    }

    /** Returns the main revision of the row key at {@code from}. */
    static long main(byte[] bytes, int from) {
        return Bytes.bigEndian(bytes, from);
    }

    /** Returns the sub revision of the row key at {@code from}. */
    static long sub(byte[] bytes, int from) {
        return Bytes.bigEndian(bytes, from + SUB_OFFSET);
    }

    /** Appends a row key as its distance from {@code base}, the main revision of an earlier one, or 0. */
    static void write(ChunkedBuffer log, long base, byte[] bytes, int from, int to) {
        write(log, main(bytes, from) - base, (sub(bytes, from) << 1) + (to - from - Revision.KEY_LENGTH));
    }

    /** Appends this key in the same form. */
    void write(ChunkedBuffer log, long base) {
        write(log, main - base, (sub << 1) + (deletion == Mark.DELETION ? 1 : 0));
    }

    private static void write(ChunkedBuffer log, long distance, long tail) {
        log.putVarint((distance << 1) + (tail == 0 ? 0 : 1));
        if (tail != 0) {
            log.putVarint(tail);
        }
    }

    /** Reads what {@link #write} wrote. */
    static RowKey read(ChunkedBuffer.Reader log, long base) {
        long head = log.getVarint();
        long tail = (head & 1) == 0 ? 0 : log.getVarint();
        return new RowKey(base + (head >>> 1), tail >>> 1, (tail & 1) == 0 ? Mark.WRITE : Mark.DELETION);
    }

    /** Skips what {@link #write} wrote. */
    static void skip(ChunkedBuffer.Reader log) {
        if ((log.getVarint() & 1) != 0) {
            log.getVarint();
        }
    }

    /** Returns the original bytes. */
    byte[] encode() {
        var bytes = new byte[deletion == Mark.DELETION ? Revision.TOMBSTONE_LENGTH : Revision.KEY_LENGTH];
        Bytes.putBigEndian(bytes, 0, main);
        bytes[SEPARATOR_OFFSET] = '_';
        Bytes.putBigEndian(bytes, SUB_OFFSET, sub);
        if (deletion == Mark.DELETION) {
            bytes[MARK_OFFSET] = 't';
        }
        return bytes;
    }
}
