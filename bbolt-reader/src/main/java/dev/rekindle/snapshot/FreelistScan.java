package dev.rekindle.snapshot;

import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.FREELIST;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.PAGE_FLAGS;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.PAGE_ID;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.PAGE_RANGE;

import dev.rekindle.bbolt.Meta;
import dev.rekindle.bbolt.PageLayout;
import dev.rekindle.bbolt.SnapshotCorruptException;
import java.util.BitSet;

/**
 * Verifies a stored freelist as its pages stream by: it has the right page type and number, and its entries ascend and
 * are within the file. etcd stores no freelist on Linux, but databases from other systems have one.
 */
final class FreelistScan {
    private static final long FIRST_TREE_PAGE = 2;

    private final Meta meta;
    /** The delta from each entry to the previous one: one or two bytes each. */
    private final ChunkedBuffer distances = new ChunkedBuffer();

    private long overflow;
    private long entries;
    private long consumed;
    private long previous;

    FreelistScan(Meta meta) {
        this.meta = meta;
    }

    /** Returns whether page {@code id} belongs to the freelist. All earlier pages must have been consumed. */
    boolean covers(long id) {
        return meta.hasFreelist() && id >= meta.freelist() && id <= meta.freelist() + overflow;
    }

    /** Returns the freelist's number of overflow pages. */
    long overflow() {
        return overflow;
    }

    /** Consumes the next page. */
    void accept(PageImage image) throws SnapshotCorruptException {
        int at = 0;
        if (image.page() == meta.freelist()) {
            at = readHeader(image);
        }
        for (; consumed < entries && at < meta.pageSize(); at += PageLayout.FREELIST_ENTRY) {
            entry(image, at);
        }
    }

    /** Returns the free pages. */
    BitSet pages() {
        var pages = new BitSet();
        ChunkedBuffer.Reader reader = distances.read(0);
        long page = 0;
        for (long i = 0; i < consumed; i++) {
            page += reader.getVarint();
            pages.set(Math.toIntExact(page));
        }
        return pages;
    }

    private int readHeader(PageImage image) throws SnapshotCorruptException {
        if (image.id() != image.page()) {
            throw image.damage(PAGE_ID, "freelist page", PageLayout.PAGE_ID)
                    .expected("page number " + image.page())
                    .found("page number " + Long.toUnsignedString(image.id()));
        }
        if (image.flags() != PageLayout.FLAG_FREELIST) {
            throw image.damage(PAGE_FLAGS, "freelist page", PageLayout.PAGE_FLAGS)
                    .expected("flags 0x10")
                    .found("flags 0x%02x".formatted(image.flags()));
        }
        overflow = image.overflow();
        if (overflow >= meta.highWaterMark() - image.page()) {
            throw image.damage(PAGE_RANGE, "overflow of the freelist page", PageLayout.PAGE_OVERFLOW)
                    .expected("pages below " + meta.highWaterMark())
                    .found(overflow + " more pages");
        }
        int at = PageLayout.PAGE_HEADER;
        entries = image.count();
        if (entries == PageLayout.FREELIST_COUNT_FOLLOWS) {
            entries = Bytes.u64(image.bytes(), image.from() + at);
            at += PageLayout.FREELIST_ENTRY;
        }
        long room = ((overflow + 1) * meta.pageSize() - at) / PageLayout.FREELIST_ENTRY;
        if (entries < 0 || entries > room) {
            throw image.damage(FREELIST, "freelist count", PageLayout.PAGE_COUNT)
                    .expected("at most " + room + " entries, which fit")
                    .found(Long.toUnsignedString(entries));
        }
        return at;
    }

    private void entry(PageImage image, int at) throws SnapshotCorruptException {
        long page = Bytes.u64(image.bytes(), image.from() + at);
        if (page < FIRST_TREE_PAGE || page <= previous || page >= meta.highWaterMark()) {
            throw image.damage(FREELIST, "freelist entry", at)
                    .expected("a page after " + Math.max(previous, FIRST_TREE_PAGE - 1) + " and below "
                            + meta.highWaterMark())
                    .found("page " + Long.toUnsignedString(page));
        }
        distances.putVarint(page - previous);
        previous = page;
        consumed++;
    }
}
