package dev.rekindle.snapshot;

import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.ELEMENT_BOUNDS;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.KEY_VALUE;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.PAGE_FLAGS;

import dev.rekindle.bbolt.PageLayout;
import dev.rekindle.bbolt.SnapshotCorruptException;
import java.lang.foreign.MemorySegment;
import java.util.zip.CRC32C;

/**
 * Verifies the bounds, sizes and order of the entries of an in-memory leaf, and classifies its content. The result
 * shares this instance's state and is valid until the next {@link #scan}. Not thread-safe.
 */
final class LeafScan {
    private static final int NONE = -1;

    private final PageKeyTracker keys = new PageKeyTracker();
    private final CRC32C crc = new CRC32C();
    private final RowScan rows;
    private final KeptLeaves kept;

    /** Bytes of keys and values so far. */
    private long length;
    /** The range of keys and values in the page, and whether they are in order and contiguous, as bbolt writes them. */
    private long start;

    private long end;
    private long furthest;
    private boolean contiguous;
    private boolean leases;
    private boolean buckets;
    private boolean read;
    private int firstInvalid;
    private Nested nested = Nested.POSSIBLE;

    /** Whether a leaf other than the root can hold buckets. */
    private enum Nested {
        POSSIBLE,
        IMPOSSIBLE
    }

    LeafScan(RowScan rows, KeptLeaves kept) {
        this.rows = rows;
        this.kept = kept;
    }

    /**
     * Scans a leaf.
     *
     * @throws SnapshotCorruptException if its structure is invalid; not for a malformed KeyValue
     */
    LeafSummary scan(PageImage leaf) throws SnapshotCorruptException {
        keys.clear();
        rows.startLeaf();
        length = 0;
        start = 0;
        end = 0;
        furthest = leaf.tableEnd();
        firstInvalid = NONE;
        contiguous = true;
        leases = true;
        buckets = false;
        read = false;
        int tableEnd = leaf.tableEnd();
        int count = leaf.count();
        for (int i = 0; i < count; i++) {
            entry(leaf, i, tableEnd);
        }
        long checksums = content() == LeafContent.ROWS ? rows.checksumsOfLeaf() : LeafSummary.NO_POINTER;
        return new LeafSummary(keys, checksum(leaf, tableEnd), length, content(), pointer(leaf), checksums);
    }

    /** Treats any later leaf that contains buckets as a stale root. */
    void expectNoNestedBuckets() {
        nested = Nested.IMPOSSIBLE;
    }

    /** Creates the exception for the leaf just scanned, whose content is {@link LeafContent#INVALID_ROWS}. */
    SnapshotCorruptException invalidRow(PageImage leaf) {
        return leaf.damage(KEY_VALUE, "value of element " + firstInvalid, PageImage.element(firstInvalid))
                .expected("a protobuf message mvccpb.KeyValue")
                .found("malformed bytes");
    }

    private void entry(PageImage leaf, int index, int tableEnd) throws SnapshotCorruptException {
        long keyStart = leaf.leafKeyStart(index, tableEnd);
        long valueSize = leaf.leafValueSize(index);
        byte[] bytes = leaf.bytes();
        int keyFrom = leaf.from() + (int) keyStart;
        int keyTo = keyFrom + (int) leaf.leafKeySize(index);
        int valueTo = keyTo + (int) valueSize;
        if (!keys.add(bytes, keyFrom, keyTo)) {
            throw leaf.keyOutOfOrder(index, bytes, keyFrom, keyTo);
        }
        place(leaf, index, keyStart, valueTo - keyFrom);
        if (isBucket(leaf, index)) {
            buckets = true;
            leases = false;
        } else if (keys.rowKeys()) {
            rows.startRow(bytes, keyFrom, keyTo, valueSize);
            rows.update(bytes, keyTo, valueTo);
            rows.end();
            if (firstInvalid == NONE && !rows.valid()) {
                firstInvalid = index;
            }
        } else {
            leases = leases && isLease(bytes, keyFrom, keyTo, valueTo);
            read = read || (!leases && SmallBuckets.mayHold(bytes, keyFrom, keyTo, keyTo, valueSize));
        }
    }

    private void place(PageImage leaf, int index, long keyStart, long entryLength) throws SnapshotCorruptException {
        contiguous &= index == 0 || keyStart == end;
        if (index == 0) {
            start = keyStart;
        }
        end = keyStart + entryLength;
        furthest = Math.max(furthest, end);
        length += entryLength;
        if (length > leaf.size()) {
            throw leaf.damage(ELEMENT_BOUNDS, "element " + index, PageImage.element(index))
                    .expected("keys and values of at most " + leaf.size() + " bytes in all")
                    .found(length + " bytes: they overlap");
        }
    }

    private static boolean isBucket(PageImage leaf, int index) throws SnapshotCorruptException {
        long flags = leaf.leafFlags(index);
        if (flags > PageLayout.ENTRY_BUCKET) {
            throw leaf.damage(PAGE_FLAGS, "flags of element " + index, PageImage.element(index))
                    .expected("0 or " + PageLayout.ENTRY_BUCKET)
                    .found("0x%x".formatted(flags));
        }
        return flags == PageLayout.ENTRY_BUCKET;
    }

    private static boolean isLease(byte[] bytes, int keyFrom, int keyTo, int valueTo) {
        if (keyTo - keyFrom != Long.BYTES) {
            return false;
        }
        MemorySegment all = MemorySegment.ofArray(bytes);
        try {
            Lease.parse(all.asSlice(keyFrom, Long.BYTES), all.asSlice(keyTo, valueTo - keyTo));
            return true;
        } catch (SnapshotCorruptException somethingElse) {
            return false;
        }
    }

    private int checksum(PageImage leaf, int tableEnd) throws SnapshotCorruptException {
        crc.reset();
        if (contiguous) {
            crc.update(leaf.bytes(), leaf.from() + (int) start, (int) length);
        } else {
            for (int i = 0; i < keys.count(); i++) {
                int from = leaf.from() + (int) leaf.leafKeyStart(i, tableEnd);
                crc.update(leaf.bytes(), from, (int) (leaf.leafKeySize(i) + leaf.leafValueSize(i)));
            }
        }
        return (int) crc.getValue();
    }

    private LeafContent content() {
        if (buckets && nested == Nested.IMPOSSIBLE) {
            return LeafContent.NESTED;
        }
        if (buckets || read) {
            return LeafContent.KEPT;
        }
        if (keys.rowKeys()) {
            return rows.valid() ? LeafContent.ROWS : LeafContent.INVALID_ROWS;
        }
        return leases && keys.count() > 0 ? LeafContent.LEASES : LeafContent.PLAIN;
    }

    private long pointer(PageImage leaf) {
        return switch (content()) {
            case ROWS -> rows.keep();
            case INVALID_ROWS, LEASES, PLAIN, NESTED -> {
                rows.drop();
                yield LeafSummary.NO_POINTER;
            }
            case KEPT -> {
                rows.drop();
                yield kept.add(leaf.bytes(), leaf.from(), leaf.from() + (int) furthest);
            }
        };
    }
}
