package dev.rekindle.bbolt;

import java.io.IOException;
import java.lang.foreign.MemorySegment;

/**
 * The bytes of one page and its overflow pages, in memory or on disk. Slices are read-only, and the caller checks their
 * size.
 */
sealed interface PageBytes {
    /** Returns the page's offset in the file. */
    long start();

    /** Returns the size in bytes, including overflow pages. */
    long size();

    /** Returns the first bytes: at least the page header and element table. */
    MemorySegment table();

    /** Returns {@code length} bytes from {@code offset}. The range must be inside the page. */
    MemorySegment slice(long offset, long length) throws IOException;

    /** A page that is entirely in memory. */
    record InMemory(long start, MemorySegment table) implements PageBytes {
        @Override
        public long size() {
            return table.byteSize();
        }

        @Override
        public MemorySegment slice(long offset, long length) {
            return table.asSlice(offset, length);
        }
    }

    /** A page too large to keep in memory. Bytes after its element table are read on demand. */
    record OnDisk(long start, long size, MemorySegment table, PageReader reads) implements PageBytes {
        @Override
        public MemorySegment slice(long offset, long length) throws IOException {
            return reads.read(Math.addExact(start, offset), Math.toIntExact(length));
        }
    }
}
