package dev.rekindle.snapshot;

import dev.rekindle.bbolt.Crc32cCombiner;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.zip.CRC32C;

/**
 * Counts live keys and computes HashKV from the row summaries that a scan collected.
 *
 * <p>HashKV at the current revision with a compaction at C (etcd {@code server/storage/mvcc/hash.go}) includes all rows
 * after C. A row up to C is included only if it is the newest of its key and not a deletion. If no key is live, all
 * rows up to C are included. A deletion at exactly C is never included.
 *
 * <p>Finding the newest rows needs a backward pass, and computing the CRC a forward pass. Both read 20 to 30 bytes per
 * row, and additionally need one bit per row and a set of fingerprints.
 */
final class LiveKeys {
    private static final byte[] SEED = "key".getBytes(StandardCharsets.US_ASCII);
    private static final int LEAF_BYTES = Long.BYTES + Integer.BYTES;

    private final RowBuffer rows;
    private final KeyFingerprint emptyKey;
    /** The position and count of the rows of each leaf of bucket key, in order. */
    private final ChunkedBuffer leaves = new ChunkedBuffer();

    /** The newest row of each key that a client can read. {@link #result} fills it. */
    private final BitSet readable = new BitSet();

    private long rowCount;

    /** Creates an instance; {@code emptyKey} is the fingerprint that these rows use for the empty key. */
    LiveKeys(RowBuffer rows, KeyFingerprint emptyKey) {
        this.rows = rows;
        this.emptyKey = emptyKey;
    }

    /** Adds the next leaf of bucket key. */
    void addLeaf(long pointer, int count) {
        leaves.putLong(pointer);
        leaves.putInt(count);
        rowCount += count;
    }

    /**
     * The key counts and the hash.
     *
     * @param readable live keys that a client can read: all except the empty key that a revision bump leaves
     */
    record Result(long live, long readable, HashKv hashKv) {}

    /**
     * Computes the key counts and the hash.
     *
     * @param revision the current revision, not before any row
     * @param compactRevision the last compaction, or −1
     */
    Result result(long revision, long compactRevision) {
        return result(revision, compactRevision, readable);
    }

    /** Computes the hash of the rows up to an earlier revision. */
    HashKv hashAt(long revision, long compactRevision) {
        return result(revision, compactRevision, new BitSet()).hashKv();
    }

    private Result result(long revision, long compactRevision, BitSet visible) {
        var fed = new BitSet();
        var superseded = new BitSet();
        long live = walkBackwards(revision, compactRevision, fed, superseded, visible);
        if (live == 0) {
            fed.or(superseded);
        }
        return new Result(
                live, visible.cardinality(), new HashKv(Integer.toUnsignedLong(crc(fed)), revision, compactRevision));
    }

    /** Computes the hash after a bump, whose row replaces any earlier one of the empty key. Call {@link #result} first. */
    HashKv afterBump(long revision) {
        byte[] key = new RowKey(revision, 0, RowKey.Mark.WRITE).encode();
        var row = new CRC32C();
        row.update(key);
        int crc = Crc32cCombiner.combine(crc(readable), (int) row.getValue(), key.length);
        return new HashKv(Integer.toUnsignedLong(crc), revision, revision);
    }

    /** Marks the rows, and returns the number of live keys. */
    private long walkBackwards(long revision, long compactRevision, BitSet fed, BitSet superseded, BitSet visible) {
        var seen = new FingerprintSet(rowCount);
        long live = 0;
        int index = Math.toIntExact(rowCount);
        for (long leaf = leaves.size() / LEAF_BYTES - 1; leaf >= 0; leaf--) {
            Rows leafRows = read(leaf);
            for (int i = leafRows.count() - 1; i >= 0; i--) {
                index--;
                if (leafRows.main[i] > revision) {
                    continue;
                }
                boolean newest = seen.add(leafRows.first[i], leafRows.second[i]);
                boolean alive = newest && !leafRows.deletion[i];
                if (alive) {
                    live++;
                    visible.set(index, !leafRows.isOf(emptyKey, i));
                }
                if (leafRows.main[i] > compactRevision || alive) {
                    fed.set(index);
                } else if (leafRows.main[i] < compactRevision || !leafRows.deletion[i]) {
                    superseded.set(index);
                }
            }
        }
        return live;
    }

    private int crc(BitSet fed) {
        var seed = new CRC32C();
        seed.update(SEED);
        int crc = (int) seed.getValue();
        int index = 0;
        for (long leaf = 0; leaf < leaves.size() / LEAF_BYTES; leaf++) {
            Rows leafRows = read(leaf);
            for (int i = 0; i < leafRows.count(); i++) {
                if (fed.get(index++)) {
                    crc = Crc32cCombiner.combine(crc, leafRows.crc[i], leafRows.length[i]);
                }
            }
        }
        return crc;
    }

    private Rows read(long leaf) {
        ChunkedBuffer.Reader entry = leaves.read(leaf * LEAF_BYTES);
        ChunkedBuffer.Reader reader = rows.read(entry.getLong());
        var result = new Rows(entry.getInt());
        long main = 0;
        for (int i = 0; i < result.count(); i++) {
            result.first[i] = reader.getLong();
            result.second[i] = reader.getInt();
            result.crc[i] = reader.getInt();
            result.length[i] = reader.getVarint();
            RowKey key = RowKey.read(reader, main);
            main = key.main();
            result.main[i] = main;
            result.deletion[i] = key.deletion() == RowKey.Mark.DELETION;
        }
        return result;
    }

    /** The rows of one leaf in columns. */
    private static final class Rows {
        private final long[] first;
        private final int[] second;
        private final int[] crc;
        private final long[] length;
        private final long[] main;
        private final boolean[] deletion;

        Rows(int count) {
            first = new long[count];
            second = new int[count];
            crc = new int[count];
            length = new long[count];
            main = new long[count];
            deletion = new boolean[count];
        }

        int count() {
            return first.length;
        }

        boolean isOf(KeyFingerprint key, int row) {
            return first[row] == key.first() && second[row] == key.second();
        }
    }

    /** A fixed-capacity set of fingerprints. Uses open addressing with a quarter of the slots empty: 16 bytes per entry. */
    static final class FingerprintSet {
        private static final int SPARE_SHIFT = 3;

        /** First part plus one, so that 0 is an empty slot. */
        private final long[] first;

        private final int[] second;

        /** Creates a set with the given maximum number of fingerprints. */
        FingerprintSet(long capacity) {
            int slots = Math.toIntExact(capacity + capacity / 3 + 1);
            first = new long[slots];
            second = new int[slots];
        }

        /** Adds a fingerprint. Returns false if it was already present. */
        boolean add(long firstPart, int secondPart) {
            // The first part is evenly spread below 2^61, and so is its product with the number of slots.
            int slot = (int) Math.unsignedMultiplyHigh(firstPart << SPARE_SHIFT, first.length);
            while (first[slot] != 0) {
                if (first[slot] == firstPart + 1 && second[slot] == secondPart) {
                    return false;
                }
                slot = slot + 1 == first.length ? 0 : slot + 1;
            }
            first[slot] = firstPart + 1;
            second[slot] = secondPart;
            return true;
        }
    }
}
