package dev.rekindle.bbolt;

import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.FREELIST;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.PAGE_FLAGS;
import static dev.rekindle.bbolt.SnapshotCorruptException.corrupt;

import java.io.IOException;
import java.lang.foreign.MemorySegment;

/**
 * A stored freelist: ascending page numbers. The count is in the page header or, for 65,535 or more, precedes the
 * numbers (bbolt {@code internal/common/page.go}, {@code FreelistPageCount}).
 *
 * @param start offset of the first number in the page
 * @param count number of entries; already checked to fit in the page
 */
record Freelist(Page page, long start, long count) {
    private static final int READ_BYTES = 8192;
    private static final long LAST_META = 1;

    static Freelist of(Page page) throws IOException {
        if (page.type() != Page.Type.FREELIST) {
            throw corrupt(PAGE_FLAGS, "freelist page")
                    .page(page.id())
                    .offset(page.offset() + PageLayout.PAGE_FLAGS)
                    .expected("a freelist page")
                    .found("a " + page.type() + " page");
        }
        long start = PageLayout.PAGE_HEADER;
        long count = page.count();
        if (count == PageLayout.FREELIST_COUNT_FOLLOWS) {
            count = page.bytes().slice(start, PageLayout.FREELIST_ENTRY).get(PageLayout.U64, 0);
            start += PageLayout.FREELIST_ENTRY;
        }
        long room = (page.size() - start) / PageLayout.FREELIST_ENTRY;
        if (count < 0 || count > room) {
            throw corrupt(FREELIST, "freelist count")
                    .page(page.id())
                    .offset(page.offset() + PageLayout.PAGE_COUNT)
                    .expected("at most the " + room + " entries that the page has room for")
                    .found(Long.toUnsignedString(count));
        }
        return new Freelist(page, start, count);
    }

    /** Visits every entry, checking that the numbers ascend and refer to pages that can be free. */
    void forEach(int highWaterMark, FreePage each) throws IOException {
        long previous = LAST_META;
        long end = start + count * PageLayout.FREELIST_ENTRY;
        for (long at = start; at < end; at += READ_BYTES) {
            MemorySegment ids = page.bytes().slice(at, Math.min(READ_BYTES, end - at));
            for (long i = 0; i < ids.byteSize(); i += PageLayout.FREELIST_ENTRY) {
                long id = ids.get(PageLayout.U64, i);
                long offset = page.offset() + at + i;
                if (id <= previous || id >= highWaterMark) {
                    throw corrupt(FREELIST, "freelist entry")
                            .page(page.id())
                            .offset(offset)
                            .expected("a page after " + previous + " and below " + highWaterMark)
                            .found("page " + Long.toUnsignedString(id));
                }
                each.found((int) id, offset);
                previous = id;
            }
        }
    }

    /** Receives a free page and the file offset of its freelist entry. */
    interface FreePage {
        void found(int id, long offset) throws SnapshotCorruptException;
    }
}
