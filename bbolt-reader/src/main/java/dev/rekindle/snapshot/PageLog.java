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
 *   leaf     = ( content | content+POINTER pointer ) count length crc [ first last ]
 * </pre>
 */
final class PageLog {
    private static final int UNKNOWN = 0;
    private static final int DAMAGED = 1;
    private static final int BRANCH = 7;
    private static final int LATE = 8;
    private static final int HAS_POINTER = 0x10;
    private static final int INDEX_EVERY = 16;
    private static final int INDEX_BYTES = 5;
    private static final Key NO_KEY = new Key(new byte[0]);

    private final ByteLog records = new ByteLog();
    private final ByteLog late = new ByteLog();
    private final ByteLog index = new ByteLog();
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
        begin();
        records.put(UNKNOWN);
    }

    /** Records that the next page is invalid. */
    void damaged() {
        begin();
        records.put(DAMAGED);
    }

    /** Records that the next page is a leaf. */
    void leaf(LeafFacts leaf) {
        begin();
        writeLeaf(records, leaf);
    }

    /** Records that the next page is a branch. */
    void branch(int count, long children) {
        begin();
        writeBranch(records, count, children);
    }

    /**
     * Reserves a record for the next page, which has overflow. Returns a handle for one of the {@code late} methods.
     */
    long reserve() {
        begin();
        records.put(LATE);
        long ticket = records.size();
        records.putPointer(0);
        return ticket;
    }

    /** Records that a reserved page is a leaf. */
    void lateLeaf(long ticket, long overflow, LeafFacts leaf) {
        beginLate(ticket, overflow);
        writeLeaf(late, leaf);
    }

    /** Records that a reserved page is a branch. */
    void lateBranch(long ticket, long overflow, int count, long children) {
        beginLate(ticket, overflow);
        writeBranch(late, count, children);
    }

    /** Records that a reserved page is invalid. */
    void lateDamaged(long ticket) {
        beginLate(ticket, 0);
        late.put(DAMAGED);
    }

    /** Returns the record of page {@code id}, which must be below {@link #pages}. */
    PageRecord read(long id) {
        ByteLog.Reader reader =
                records.read(index.read(id / INDEX_EVERY * INDEX_BYTES).getPointer());
        for (long skipped = id % INDEX_EVERY; skipped > 0; skipped--) {
            skip(reader);
        }
        int type = reader.get();
        if (type != LATE) {
            return read(reader, type, 0);
        }
        ByteLog.Reader later = late.read(reader.getPointer());
        long overflow = later.getVarint();
        return read(later, later.get(), overflow);
    }

    private void begin() {
        if (pages++ % INDEX_EVERY == 0) {
            index.putPointer(records.size());
        }
    }

    private void beginLate(long ticket, long overflow) {
        records.setPointer(ticket, late.size());
        late.putVarint(overflow);
    }

    private static void writeLeaf(ByteLog log, LeafFacts leaf) {
        boolean pointer = leaf.pointer() != LeafFacts.NOWHERE;
        log.put(leaf.content().code() | (pointer ? HAS_POINTER : 0));
        if (pointer) {
            log.putVarint(leaf.pointer());
        }
        log.putVarint(leaf.keys().count());
        log.putVarint(leaf.length());
        log.putInt(leaf.crc());
        if (isRows(leaf.content())) {
            leaf.keys().writeRowKeys(log);
        } else {
            leaf.keys().writeKeys(log);
        }
    }

    private static void writeBranch(ByteLog log, int count, long children) {
        log.put(BRANCH);
        log.putVarint(count);
        log.putVarint(children);
    }

    private static PageRecord read(ByteLog.Reader reader, int type, long overflow) {
        return switch (type) {
            case UNKNOWN -> new Unknown();
            case DAMAGED -> new Damaged();
            case BRANCH -> new Branch(overflow, (int) reader.getVarint(), reader.getVarint());
            default -> readLeaf(reader, type, overflow);
        };
    }

    private static Leaf readLeaf(ByteLog.Reader reader, int type, long overflow) {
        long pointer = (type & HAS_POINTER) == 0 ? LeafFacts.NOWHERE : reader.getVarint();
        LeafContent content = LeafContent.of(type & ~HAS_POINTER);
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
        return new Leaf(overflow, count, first, last, crc, length, content, pointer);
    }

    private static void skip(ByteLog.Reader reader) {
        int type = reader.get();
        switch (type) {
            case UNKNOWN, DAMAGED -> {}
            case LATE -> reader.getPointer();
            case BRANCH -> {
                reader.getVarint();
                reader.getVarint();
            }
            default -> skipLeaf(reader, type);
        }
    }

    private static void skipLeaf(ByteLog.Reader reader, int type) {
        if ((type & HAS_POINTER) != 0) {
            reader.getVarint();
        }
        long count = reader.getVarint();
        reader.getVarint();
        reader.skip(Integer.BYTES);
        if (isRows(LeafContent.of(type & ~HAS_POINTER))) {
            RowKey.skip(reader);
            RowKey.skip(reader);
        } else if (count > 0) {
            reader.skip(reader.getVarint());
            reader.skip(reader.getVarint());
        }
    }

    private static boolean isRows(LeafContent content) {
        return switch (content) {
            case ROWS, UNSOUND_ROWS -> true;
            case LEASES, PLAIN, KEPT, NESTED -> false;
        };
    }
}
