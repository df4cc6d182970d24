package dev.rekindle.snapshot;

import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.LIMIT;
import static dev.rekindle.bbolt.SnapshotCorruptException.corrupt;

import dev.rekindle.bbolt.MetaPages;
import dev.rekindle.bbolt.Page;
import dev.rekindle.bbolt.PageLayout;
import dev.rekindle.bbolt.PositionalSource;
import dev.rekindle.bbolt.SnapshotCorruptException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Provides random access to a snapshot that can only be read sequentially, such as a compressed one, for queries about
 * everything except keys. A read blocks until its page arrives. Pages with rows of bucket {@code key} are dropped: they
 * are almost the whole file, and the rest fits in memory.
 *
 * <p>Not thread-safe.
 */
public final class StreamedPages implements PositionalSource {
    private final long size;
    private final int maxKeptBytes;
    private final byte[] head;
    private final int pageSize;
    private final InputStream pages;
    private final Map<Long, byte[]> kept = new HashMap<>();
    private long next;

    /** Remaining overflow pages of the last page that was kept. */
    private long overflow;

    private StreamedPages(InputStream stream, long size, int maxKeptBytes, byte[] head)
            throws SnapshotCorruptException {
        this.size = size;
        this.maxKeptBytes = maxKeptBytes;
        this.head = head;
        this.pageSize = MetaPages.read(MemorySegment.ofArray(head)).chosen().pageSize();
        this.pages = new SequenceInputStream(new ByteArrayInputStream(head), stream);
    }

    /**
     * Starts reading.
     *
     * @param stream the snapshot from its first byte; closed with the result, or if opening fails
     * @param size of the whole snapshot
     * @param maxKeptBytes maximum bytes of pages to keep
     * @throws SnapshotCorruptException if it is not a bbolt file
     */
    public static StreamedPages open(InputStream stream, long size, int maxKeptBytes) throws IOException {
        try {
            return new StreamedPages(stream, size, maxKeptBytes, stream.readNBytes(MetaPages.HEAD_BYTES));
        } catch (IOException | RuntimeException failure) {
            stream.close();
            throw failure;
        }
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public byte[] read(long position, int length) throws IOException {
        long end = position + length;
        if (end <= head.length) {
            return Arrays.copyOfRange(head, (int) position, (int) end);
        }
        if (length > maxKeptBytes) {
            throw limitExceeded("an entry of " + length + " bytes");
        }
        var bytes = new byte[length];
        for (long at = position; at < end; ) {
            byte[] page = page(at / pageSize);
            int from = (int) (at % pageSize);
            int count = (int) Math.min(page.length - from, end - at);
            if (count <= 0) {
                return Arrays.copyOf(bytes, (int) (at - position));
            }
            System.arraycopy(page, from, bytes, (int) (at - position), count);
            at += count;
        }
        return bytes;
    }

    private byte[] page(long id) throws IOException {
        while (next <= id) {
            byte[] page = pages.readNBytes(pageSize);
            if (page.length < pageSize) {
                return page;
            }
            if (isNeeded(next, MemorySegment.ofArray(page))) {
                kept.put(next, page);
                if ((long) kept.size() * pageSize > maxKeptBytes) {
                    throw limitExceeded("more");
                }
            }
            next++;
        }
        byte[] page = kept.get(id);
        if (page == null) {
            throw corrupt(LIMIT, "page outside bucket key")
                    .page(id)
                    .expected("no page with rows of bucket key")
                    .found("one");
        }
        return page;
    }

    /**
     * Decides from the page alone, because its bucket is unknown until the whole tree has arrived. May keep free pages
     * too.
     */
    private boolean isNeeded(long id, MemorySegment page) {
        boolean continued = overflow > 0;
        overflow = Math.max(0, overflow - 1);
        if (PageLayout.pageId(page, 0) == id && isTreeWithoutRows(page)) {
            overflow = Math.max(overflow, PageLayout.overflow(page, 0));
            return true;
        }
        return continued;
    }

    /** Returns whether this is a branch or leaf whose first key is not a row key. */
    private static boolean isTreeWithoutRows(MemorySegment page) {
        Page.Type type = Page.Type.of(PageLayout.flags(page, 0));
        if (type != Page.Type.BRANCH && type != Page.Type.LEAF) {
            return false;
        }
        if (PageLayout.count(page, 0) == 0) {
            return true;
        }
        boolean leaf = type == Page.Type.LEAF;
        long element = PageLayout.element(0);
        long start = element
                + PageLayout.unsigned(page, element + (leaf ? PageLayout.LEAF_POSITION : PageLayout.BRANCH_POSITION));
        long length =
                PageLayout.unsigned(page, element + (leaf ? PageLayout.LEAF_KEY_SIZE : PageLayout.BRANCH_KEY_SIZE));
        return start + length > page.byteSize() || !Revision.isRowKey(page.asSlice(start, length));
    }

    private SnapshotCorruptException limitExceeded(String found) {
        return corrupt(LIMIT, "pages without keys")
                .expected("at most " + maxKeptBytes + " bytes")
                .found(found);
    }

    @Override
    public void close() throws IOException {
        pages.close();
    }
}
