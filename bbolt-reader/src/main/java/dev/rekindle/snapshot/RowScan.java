package dev.rekindle.snapshot;

import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Scans rows leaf by leaf. Verifies that each value is a KeyValue, and collects the rows if it has a {@link RowBuffer},
 * and their checksums if it has a {@link ChecksumBuffer}. A row's bytes may arrive in pieces. Not thread-safe.
 */
final class RowScan {
    private KeyValueValidator values;
    private final @Nullable KeyFingerprint userKey;
    private final @Nullable RowBuffer buffer;
    private final @Nullable ChecksumBuffer checksums;
    private final CRC32C crc = new CRC32C();

    private boolean collecting;
    private boolean valid = true;
    private long start;
    private long checksumsStart = LeafSummary.NO_POINTER;
    private long count;
    private long lastMain;
    private byte[] key = new byte[0];
    private int keyFrom;
    private int keyTo;
    private long valueLength;

    private RowScan(@Nullable KeyFingerprint userKey, @Nullable RowBuffer buffer, @Nullable ChecksumBuffer checksums) {
        this.values = new KeyValueValidator(userKey);
        this.userKey = userKey;
        this.buffer = buffer;
        this.checksums = checksums;
        this.collecting = buffer != null;
    }

    /** Creates a scan that only verifies. */
    static RowScan verifying() {
        return new RowScan(null, null, null);
    }

    /** Creates a scan that also collects rows. */
    static RowScan collecting(RowBuffer buffer) {
        return new RowScan(new KeyFingerprint(), buffer, null);
    }

    /** Returns a copy of an unused scan that also collects checksums. */
    RowScan with(ChecksumBuffer target) {
        return new RowScan(userKey, buffer, target);
    }

    /**
     * Creates a scan for a leaf that is interleaved with others. It collects its rows separately, for {@link #append}.
     */
    RowScan fork() {
        return new RowScan(
                userKey == null ? null : userKey.sibling(),
                buffer == null ? null : new RowBuffer(buffer.budget()),
                checksums == null ? null : checksums.sibling());
    }

    /** Starts the next leaf. */
    void startLeaf() {
        if (collecting && buffer != null && buffer.isOverBudget()) {
            // The rows were dropped, so nothing needs their fingerprints and checksums.
            collecting = false;
            values = new KeyValueValidator(null);
        }
        valid = true;
        count = 0;
        lastMain = 0;
        start = buffer == null ? LeafSummary.NO_POINTER : buffer.position();
        checksumsStart = checksums == null ? LeafSummary.NO_POINTER : checksums.position();
    }

    /** Starts the next row. Its key must stay in {@code bytes} until {@link #end}. */
    void startRow(byte[] bytes, int from, int to, long lengthOfValue) {
        key = bytes;
        keyFrom = from;
        keyTo = to;
        valueLength = lengthOfValue;
        values.start(lengthOfValue);
        if (collecting || checksums != null) {
            crc.reset();
            crc.update(bytes, from, to - from);
        }
    }

    /** Consumes the next bytes of the row's value. */
    void update(byte[] bytes, int from, int to) {
        values.update(bytes, from, to);
        if (collecting || checksums != null) {
            crc.update(bytes, from, to - from);
        }
    }

    /** Ends the row. */
    void end() {
        valid &= values.end();
        if (buffer != null && userKey != null) {
            buffer.add(userKey, (int) crc.getValue(), keyTo - keyFrom + valueLength, lastMain, key, keyFrom, keyTo);
        }
        long main = RowKey.main(key, keyFrom);
        if (checksums != null) {
            checksums.add((int) crc.getValue(), count == 0 ? main : lastMain, key, keyFrom, keyTo);
        }
        lastMain = main;
        count++;
    }

    /** Returns whether all values of this leaf so far are valid KeyValues. */
    boolean valid() {
        return valid;
    }

    /** Ends a leaf and keeps its rows. Returns their position, or {@link LeafSummary#NO_POINTER}. */
    long keep() {
        return buffer == null || buffer.isOverBudget() ? LeafSummary.NO_POINTER : start;
    }

    /** Returns the position of this leaf's checksums, or {@link LeafSummary#NO_POINTER}. */
    long checksumsOfLeaf() {
        return checksumsStart;
    }

    /** Ends a leaf and discards its rows. */
    void drop() {
        if (buffer != null) {
            buffer.truncate(start, count);
        }
        if (checksums != null) {
            checksums.truncate(checksumsStart);
        }
        count = 0;
    }

    /** Appends the rows of a scan from {@link #fork}, and returns their position. */
    long append(RowScan fork) {
        if (buffer == null || fork.buffer == null) {
            return LeafSummary.NO_POINTER;
        }
        long position = buffer.position();
        buffer.addAll(fork.buffer);
        return buffer.isOverBudget() ? LeafSummary.NO_POINTER : position;
    }

    /** Appends the checksums of a scan from {@link #fork}, and returns their position. */
    long appendChecksums(RowScan fork) {
        return checksums == null || fork.checksums == null ? LeafSummary.NO_POINTER : checksums.append(fork.checksums);
    }

    /** Returns the checksums, if all of them were collected. */
    Optional<ChecksumBuffer> checksums() {
        return Optional.ofNullable(checksums).filter(all -> !all.isOverBudget());
    }

    /** Returns the fingerprint that the collected rows use for the empty key. */
    KeyFingerprint emptyKey() {
        if (userKey == null) {
            throw new IllegalStateException("rows are not collected");
        }
        return userKey.ofEmptyKey();
    }

    /** Returns the rows, if they are collected. */
    Optional<RowBuffer> buffer() {
        return Optional.ofNullable(buffer);
    }
}
