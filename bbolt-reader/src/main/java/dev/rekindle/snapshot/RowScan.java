package dev.rekindle.snapshot;

import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Scans rows leaf by leaf. Verifies that each value is a KeyValue, and collects the rows if it has a {@link RowLog}. A
 * row's bytes may arrive in pieces. Not thread-safe.
 */
final class RowScan {
    private final KeyValueWalk values;
    private final @Nullable KeyFingerprint userKey;
    private final @Nullable RowLog log;
    private final CRC32C crc = new CRC32C();

    private boolean sound = true;
    private long start;
    private long count;
    private long lastMain;
    private byte[] key = new byte[0];
    private int keyFrom;
    private int keyTo;
    private long valueLength;

    private RowScan(@Nullable KeyFingerprint userKey, @Nullable RowLog log) {
        this.values = new KeyValueWalk(userKey);
        this.userKey = userKey;
        this.log = log;
    }

    /** Creates a scan that only verifies. */
    static RowScan proving() {
        return new RowScan(null, null);
    }

    /** Creates a scan that also collects rows. */
    static RowScan remembering(RowLog log) {
        return new RowScan(new KeyFingerprint(), log);
    }

    /**
     * Creates a scan for a leaf that is interleaved with others. It collects its rows separately, for {@link #append}.
     */
    RowScan aside() {
        return userKey == null || log == null ? proving() : new RowScan(userKey.sibling(), new RowLog(log.budget()));
    }

    /** Starts the next leaf. */
    void beginLeaf() {
        sound = true;
        count = 0;
        lastMain = 0;
        start = log == null ? LeafFacts.NOWHERE : log.position();
    }

    /** Starts the next row. Its key must stay in {@code bytes} until {@link #end}. */
    void begin(byte[] bytes, int from, int to, long lengthOfValue) {
        key = bytes;
        keyFrom = from;
        keyTo = to;
        valueLength = lengthOfValue;
        values.begin(lengthOfValue);
        if (log != null) {
            crc.reset();
            crc.update(bytes, from, to - from);
        }
    }

    /** Consumes the next bytes of the row's value. */
    void update(byte[] bytes, int from, int to) {
        values.update(bytes, from, to);
        if (log != null) {
            crc.update(bytes, from, to - from);
        }
    }

    /** Ends the row. */
    void end() {
        sound &= values.end();
        if (log != null && userKey != null) {
            log.add(userKey, (int) crc.getValue(), keyTo - keyFrom + valueLength, lastMain, key, keyFrom, keyTo);
            lastMain = RowKey.main(key, keyFrom);
        }
        count++;
    }

    /** Returns whether all values of this leaf so far are valid KeyValues. */
    boolean sound() {
        return sound;
    }

    /** Ends a leaf and keeps its rows. Returns their position, or {@link LeafFacts#NOWHERE}. */
    long keep() {
        return log == null || log.isOver() ? LeafFacts.NOWHERE : start;
    }

    /** Ends a leaf and discards its rows. */
    void drop() {
        if (log != null) {
            log.truncate(start, count);
        }
        count = 0;
    }

    /** Appends the rows of a scan from {@link #aside}, and returns their position. */
    long append(RowScan aside) {
        if (log == null || aside.log == null) {
            return LeafFacts.NOWHERE;
        }
        long position = log.position();
        log.addAll(aside.log);
        return log.isOver() ? LeafFacts.NOWHERE : position;
    }

    /** Returns the fingerprint that the collected rows use for the empty key. */
    KeyFingerprint emptyKey() {
        if (userKey == null) {
            throw new IllegalStateException("rows are not collected");
        }
        return userKey.ofEmptyKey();
    }

    /** Returns the rows, if they are collected. */
    Optional<RowLog> log() {
        return Optional.ofNullable(log);
    }
}
