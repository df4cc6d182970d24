package dev.rekindle.snapshot;

import java.util.Arrays;
import java.util.HexFormat;

/** A key copied out of its page. Sorts by unsigned bytes, as bbolt does. */
final class Key implements Comparable<Key> {
    private static final int SHOWN = 24;

    private final byte[] bytes;

    /** Wraps an array, which must not be modified afterwards. */
    Key(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Returns the backing array, which must not be modified. */
    byte[] bytes() {
        return bytes;
    }

    /** Returns the main revision. Valid only for a row key. */
    long main() {
        return RowKey.main(bytes, 0);
    }

    @Override
    public int compareTo(Key other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Key key && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** Returns the first bytes in hex. */
    @Override
    public String toString() {
        return show(bytes, 0, bytes.length);
    }

    /** Formats the first bytes of a key in hex, for messages. */
    static String show(byte[] bytes, int from, int to) {
        int shown = Math.min(to - from, SHOWN);
        return HexFormat.of().formatHex(bytes, from, from + shown) + (shown < to - from ? "…" : "");
    }
}
