package dev.rekindle.salvage.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.Comparator;

/**
 * The keys from {@code begin} up to, but not including, {@code end}.
 *
 * @param end empty for no limit
 */
public record KeyRange(ByteString begin, ByteString end) {
    static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    /** Reads etcd's form: no end selects one key, and a zero byte selects all from that key on. */
    static KeyRange of(ByteString key, ByteString rangeEnd) {
        return new KeyRange(
                key, rangeEnd.isEmpty() ? successor(key) : rangeEnd.equals(ZERO) ? ByteString.EMPTY : rangeEnd);
    }

    static KeyRange of(ByteString key) {
        return new KeyRange(key, successor(key));
    }

    private static ByteString successor(ByteString key) {
        var bytes = new byte[key.size() + 1];
        key.copyTo(bytes, 0);
        return UnsafeByteOperations.unsafeWrap(bytes);
    }

    public boolean contains(ByteString key) {
        return ORDER.compare(begin, key) <= 0 && endsAfter(key);
    }

    boolean endsAfter(ByteString key) {
        return end.isEmpty() || ORDER.compare(end, key) > 0;
    }

    boolean isEmpty() {
        return !endsAfter(begin);
    }

    boolean isOneKey() {
        return end.size() == begin.size() + 1 && end.byteAt(begin.size()) == 0 && end.startsWith(begin);
    }

    /** Returns whether a range that begins at this key would continue this one without a gap. */
    boolean reaches(ByteString key) {
        return end.equals(key) || endsAfter(key);
    }

    /** Returns this range with the later of both ends. */
    KeyRange extendedTo(KeyRange other) {
        return end.isEmpty() || !other.endsAfter(end) ? this : new KeyRange(begin, other.end);
    }
}
