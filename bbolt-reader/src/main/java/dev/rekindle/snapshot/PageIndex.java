package dev.rekindle.snapshot;

import dev.rekindle.snapshot.PageRecord.Branch;
import dev.rekindle.snapshot.PageRecord.Damaged;
import dev.rekindle.snapshot.PageRecord.Leaf;
import dev.rekindle.snapshot.PageRecord.Unknown;

/**
 * Stores a record of a few bytes per page, in page order, and the offset of every sixteenth record. The record of a
 * page with overflow is complete only after later pages, so it is stored in a second buffer and referenced from the
 * first.
 *
 * <pre>
 *   record   = UNKNOWN | DAMAGED | LATE pointer | leaf | BRANCH count children
 *   leaf     = content+flags [ pointer ] [ checksums ] count length crc [ first last ]
 * </pre>
 */
final class PageIndex {
    private static final int UNKNOWN = 0;
    private static final int DAMAGED = 1;
    private static final int BRANCH = 7;
    private static final int LATE = 8;
    private static final int HAS_POINTER = 0x10;
    private static final int HAS_CHECKSUMS = 0x20;
    private static final int CONTENT = 0x0f;
    private static final int INDEX_EVERY = 16;
    private static final Key NO_KEY = new Key(new byte[0]);

    private final ChunkedBuffer records = new ChunkedBuffer();
    private final ChunkedBuffer late = new ChunkedBuffer();
    private final ChunkedBuffer index = new ChunkedBuffer();
    private long pages;

    /** Returns the number of pages recorded. */
    long pages() {
        return pages;
    }

    /** Returns the memory used, in bytes. */
    long memory() {
        return records.memory() + late.memory() + index.memory();
    }

    /** Records that the next page has no header of its own. */
    void unknown() {
        startRecord();
        records.put(UNKNOWN);
    }

    /** Records that the next page is invalid. */
    void damaged() {
        startRecord();
        records.put(DAMAGED);
    }

    /** Records that the next page is a leaf. */
    void leaf(LeafSummary leaf) {
        startRecord();
        writeLeaf(records, leaf);
    }

    /** Records that the next page is a branch. */
    void branch(int count, long children) {
        startRecord();
        writeBranch(records, count, children);
    }

    /**
     * Reserves a record for the next page, which has overflow. Returns a handle for one of the {@code late} methods.
     */
    long reserve() {
        startRecord();
        records.put(LATE);
        long handle = records.size();
        records.putPointer(0);
        return handle;
    }

    /** Records that a reserved page is a leaf. */
    void lateLeaf(long handle, long overflow, LeafSummary leaf) {
        startLateRecord(handle, overflow);
        writeLeaf(late, leaf);
    }

    /** Records that a reserved page is a branch. */
    void lateBranch(long handle, long overflow, int count, long children) {
        startLateRecord(handle, overflow);
        writeBranch(late, count, children);
    }

    /** Records that a reserved page is invalid. */
    void lateDamaged(long handle) {
        startLateRecord(handle, 0);
        late.put(DAMAGED);
    }

    /** Returns the record of page {@code id}, which must be below {@link #pages}. */
    PageRecord read(long id) {
        ChunkedBuffer.Reader reader = records.read(
                index.read(id / INDEX_EVERY * ChunkedBuffer.POINTER_BYTES).getPointer());
        for (long skipped = id % INDEX_EVERY; skipped > 0; skipped--) {
            skip(reader);
        }
        int type = reader.get();
        if (type != LATE) {
            return read(reader, type, 0);
        }
        ChunkedBuffer.Reader later = late.read(reader.getPointer());
        long overflow = later.getVarint();
        return read(later, later.get(), overflow);
    }

    private void startRecord() {
        if (pages++ % INDEX_EVERY == 0) {
            index.putPointer(records.size());
        }
    }

    private void startLateRecord(long handle, long overflow) {
        records.setPointer(handle, late.size());
        late.putVarint(overflow);
    }

    private static void writeLeaf(ChunkedBuffer buffer, LeafSummary leaf) {
        boolean pointer = leaf.pointer() != LeafSummary.NO_POINTER;
        boolean checksums = leaf.checksums() != LeafSummary.NO_POINTER;
        buffer.put(leaf.content().code() | (pointer ? HAS_POINTER : 0) | (checksums ? HAS_CHECKSUMS : 0));
        if (pointer) {
            buffer.putVarint(leaf.pointer());
        }
        if (checksums) {
            buffer.putVarint(leaf.checksums());
        }
        buffer.putVarint(leaf.keys().count());
        buffer.putVarint(leaf.length());
        buffer.putInt(leaf.crc());
        if (isRows(leaf.content())) {
            leaf.keys().writeRowKeys(buffer);
        } else {
            leaf.keys().writeKeys(buffer);
        }
    }

    private static void writeBranch(ChunkedBuffer buffer, int count, long children) {
        buffer.put(BRANCH);
        buffer.putVarint(count);
        buffer.putVarint(children);
    }

    private static PageRecord read(ChunkedBuffer.Reader reader, int type, long overflow) {
        return switch (type) {
            case UNKNOWN -> new Unknown();
            case DAMAGED -> new Damaged();
            case BRANCH -> new Branch(overflow, (int) reader.getVarint(), reader.getVarint());
            default -> readLeaf(reader, type, overflow);
        };
    }

    private static Leaf readLeaf(ChunkedBuffer.Reader reader, int type, long overflow) {
        long pointer = (type & HAS_POINTER) == 0 ? LeafSummary.NO_POINTER : reader.getVarint();
        long checksums = (type & HAS_CHECKSUMS) == 0 ? LeafSummary.NO_POINTER : reader.getVarint();
        LeafContent content = LeafContent.of(type & CONTENT);
        int count = (int) reader.getVarint();
        long length = reader.getVarint();
        int crc = reader.getInt();
        Key first = NO_KEY;
        Key last = NO_KEY;
        if (isRows(content)) {
            RowKey row = RowKey.read(reader, 0);
            first = new Key(row.encode());
            last = new Key(RowKey.read(reader, row.main()).encode());
        } else if (count > 0) {
            first = new Key(reader.getBytes((int) reader.getVarint()));
            last = new Key(reader.getBytes((int) reader.getVarint()));
        }
        return new Leaf(overflow, count, first, last, crc, length, content, pointer, checksums);
    }

    private static void skip(ChunkedBuffer.Reader reader) {
        int type = reader.get();
        switch (type) {
            case UNKNOWN, DAMAGED -> {}
            case LATE -> reader.skip(ChunkedBuffer.POINTER_BYTES);
            case BRANCH -> {
                reader.getVarint();
                reader.getVarint();
            }
            default -> skipLeaf(reader, type);
        }
    }

    private static void skipLeaf(ChunkedBuffer.Reader reader, int type) {
        if ((type & HAS_POINTER) != 0) {
            reader.getVarint();
        }
        if ((type & HAS_CHECKSUMS) != 0) {
            reader.getVarint();
        }
        long count = reader.getVarint();
        reader.getVarint();
        reader.skip(Integer.BYTES);
        if (isRows(LeafContent.of(type & CONTENT))) {
            RowKey.skip(reader);
            RowKey.skip(reader);
        } else if (count > 0) {
            reader.skip(reader.getVarint());
            reader.skip(reader.getVarint());
        }
    }

    private static boolean isRows(LeafContent content) {
        return switch (content) {
            case ROWS, INVALID_ROWS -> true;
            case LEASES, PLAIN, KEPT, NESTED -> false;
        };
    }
}
