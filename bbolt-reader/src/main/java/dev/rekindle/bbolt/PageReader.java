package dev.rekindle.bbolt;

import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.CHANGED;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.PAGE_ID;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.PAGE_RANGE;
import static dev.rekindle.bbolt.SnapshotCorruptException.corrupt;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the pages of one file by position, and caches recently used small ones. Thread-safe. */
final class PageReader {
    /**
     * Pages up to this size are read whole. For larger ones only the header and element table are read, which never
     * exceed it.
     */
    private static final int MAX_IN_MEMORY_PAGE_BYTES = 1 << 20;

    private static final int MAX_CACHED_PAGE_BYTES = 64 << 10;
    private static final long CACHE_BYTES = 8L << 20;
    /** The kernel caches a local file. A large cache would only move each page of a walk into the old generation. */
    private static final long FILE_CACHE_BYTES = 128L << 10;

    private static final long NO_REFERRER = -1;

    private final PositionalSource source;
    private final Meta meta;
    private final PageCache cache;

    PageReader(PositionalSource source, Meta meta) {
        this.source = source;
        this.meta = meta;
        this.cache = new PageCache(source instanceof FileSource ? FILE_CACHE_BYTES : CACHE_BYTES);
    }

    Meta meta() {
        return meta;
    }

    /** Reads a page that has no parent page, such as one that the meta refers to. */
    Page page(long id) throws IOException {
        return page(id, NO_REFERRER);
    }

    /**
     * Reads a page, and checks its number and that it fits in the file with all its overflow.
     *
     * @param referrer the parent page, for messages
     */
    Page page(long id, long referrer) throws IOException {
        if (id < 0 || id >= meta.highWaterMark()) {
            throw corrupt(PAGE_RANGE, referrer == NO_REFERRER ? "page number" : "child of page " + referrer)
                    .page(referrer)
                    .expected("a page below the high-water mark " + meta.highWaterMark())
                    .found("page " + Long.toUnsignedString(id));
        }
        source.used(id);
        synchronized (cache) {
            Page page = cache.get(id);
            if (page != null) {
                return page;
            }
        }
        Page page = Page.of(id, readPageBytes(id));
        if (page.size() <= MAX_CACHED_PAGE_BYTES) {
            synchronized (cache) {
                cache.keep(page);
            }
        }
        return page;
    }

    /** Reads {@code length} bytes at {@code offset}, as a read-only segment. */
    MemorySegment read(long offset, int length) throws IOException {
        byte[] bytes = source.read(offset, length);
        if (bytes.length < length) {
            throw corrupt(CHANGED, "file")
                    .offset(offset)
                    .expected("at least " + (offset + length) + " bytes, as when it was opened")
                    .found((offset + bytes.length) + " bytes");
        }
        return MemorySegment.ofArray(bytes).asReadOnly();
    }

    private PageBytes readPageBytes(long id) throws IOException {
        int pageSize = meta.pageSize();
        long start = id * pageSize;
        MemorySegment first = read(start, pageSize);
        long stored = PageLayout.pageId(first, 0);
        if (stored != id) {
            throw corrupt(PAGE_ID, "page header")
                    .page(id)
                    .offset(start)
                    .expected("page number " + id)
                    .found("page number " + Long.toUnsignedString(stored));
        }
        long overflow = PageLayout.overflow(first, 0);
        if (overflow >= meta.highWaterMark() - id) {
            throw corrupt(PAGE_RANGE, "overflow of a page")
                    .page(id)
                    .offset(start + PageLayout.PAGE_OVERFLOW)
                    .expected("at most the " + (meta.highWaterMark() - id - 1) + " pages up to the high-water mark")
                    .found(overflow + " pages");
        }
        if (overflow == 0) {
            return new PageBytes.InMemory(start, first);
        }
        long size = (overflow + 1) * pageSize;
        if (size <= MAX_IN_MEMORY_PAGE_BYTES) {
            return new PageBytes.InMemory(start, read(start, Math.toIntExact(size)));
        }
        long table = PageLayout.element(PageLayout.count(first, 0));
        return new PageBytes.OnDisk(
                start, size, table <= pageSize ? first : read(start, Math.toIntExact(Math.min(table, size))), this);
    }

    /** An LRU cache of pages, limited by total size. */
    private static final class PageCache {
        private final Map<Long, Page> pages = new LinkedHashMap<>(256, 0.75f, true);
        private final long maxBytes;
        private long bytes;

        PageCache(long maxBytes) {
            this.maxBytes = maxBytes;
        }

        @Nullable Page get(long id) {
            return pages.get(id);
        }

        void keep(Page page) {
            if (pages.put(page.id(), page) == null) {
                bytes += page.size();
            }
            for (var oldest = pages.values().iterator(); bytes > maxBytes && oldest.hasNext(); ) {
                bytes -= oldest.next().size();
                oldest.remove();
            }
        }
    }
}
