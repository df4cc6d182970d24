package dev.rekindle.snapshot;

import java.util.Arrays;

/**
 * Tracks the keys of one page: their count, whether they ascend, whether all are row keys, and the first and last key.
 * References the arrays of the first and latest key instead of copying them.
 */
final class PageKeyTracker {
    private byte[] first = new byte[0];
    private int firstFrom;
    private int firstTo;
    private byte[] last = first;
    private int lastFrom;
    private int lastTo;
    private int count;
    private boolean rowKeys = true;
    private long lastMain;
    private long lastSub;

    void clear() {
        count = 0;
        rowKeys = true;
    }

    /** Adds the next key. Returns false if it does not sort after the previous one, as unsigned bytes. */
    boolean add(byte[] bytes, int from, int to) {
        boolean ascends;
        if (rowKeys && RowKey.is(bytes, from, to)) {
            long main = RowKey.main(bytes, from);
            long sub = RowKey.sub(bytes, from);
            ascends = count == 0
                    || main > lastMain
                    || (main == lastMain && (sub > lastSub || (sub == lastSub && to - from > lastTo - lastFrom)));
            lastMain = main;
            lastSub = sub;
        } else {
            rowKeys = false;
            ascends = count == 0 || Arrays.compareUnsigned(last, lastFrom, lastTo, bytes, from, to) < 0;
        }
        if (count++ == 0) {
            first = bytes;
            firstFrom = from;
            firstTo = to;
        }
        last = bytes;
        lastFrom = from;
        lastTo = to;
        return ascends;
    }

    /** Copies the first key, so that its buffer can be reused. */
    void copyFirst() {
        first = Arrays.copyOfRange(first, firstFrom, firstTo);
        firstFrom = 0;
        firstTo = first.length;
    }

    int count() {
        return count;
    }

    /** Returns whether there are keys and all of them have the form of a row key. */
    boolean rowKeys() {
        return rowKeys && count > 0;
    }

    /** Appends the first and the last key, which are row keys. */
    void writeRowKeys(ChunkedBuffer log) {
        RowKey.write(log, 0, first, firstFrom, firstTo);
        RowKey.write(log, RowKey.main(first, firstFrom), last, lastFrom, lastTo);
    }

    /** Appends the first and last key unchanged, or nothing if there are no keys. */
    void writeKeys(ChunkedBuffer log) {
        if (count > 0) {
            log.putVarint(firstTo - firstFrom);
            log.put(first, firstFrom, firstTo);
            log.putVarint(lastTo - lastFrom);
            log.put(last, lastFrom, lastTo);
        }
    }
}
