package dev.rekindle.repository.replay;

import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.bbolt.Meta;
import dev.rekindle.bbolt.Page;
import dev.rekindle.bbolt.PageLayout;
import dev.rekindle.bbolt.internal.LeafEntry;
import dev.rekindle.bbolt.internal.PageEncoder;
import dev.rekindle.common.stream.Pipeline;
import dev.rekindle.common.stream.Stage;
import dev.rekindle.common.stream.WriteBack;
import dev.rekindle.snapshot.AlignedBuffers;
import dev.rekindle.snapshot.Revision;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Writes a new bbolt file from sorted entries, one bucket after the other. It holds one page for each level of a tree, and another thread writes. */
public final class BulkLoader implements AutoCloseable {
    /** A leaf overflows into further pages until at most this part of it is unused, because etcd's quota counts the file. */
    private static final int MAX_UNUSED_PART = 16;

    private static final int LAST_TRANSACTION = 2;
    private static final int BUFFER_BYTES = 1 << 20;

    private final FileChannel file;
    private final int pageSize;
    private final int fanout;
    private final WriteBack writeBack;
    private final Pipeline writer;
    private final List<LeafEntry> leaf = new ArrayList<>();
    private final List<List<PageEncoder.Child>> levels = new ArrayList<>();
    private long leafBytes = PageLayout.PAGE_HEADER;
    private long nextPage = 2;

    public BulkLoader(FileChannel file, int pageSize) {
        this.file = file;
        this.pageSize = pageSize;
        this.fanout = (pageSize - PageLayout.PAGE_HEADER) / (PageLayout.BRANCH_ELEMENT + Revision.TOMBSTONE_LENGTH) - 1;
        this.writeBack = new WriteBack(file);
        Stage write = (bytes, position) -> {
            int length = bytes.remaining();
            write(file.position(position), bytes);
            writeBack.written(length);
        };
        this.writer = new Pipeline(Map.of("replay-write", write), 4, () -> AlignedBuffers.allocate(BUFFER_BYTES));
    }

    /** Adds the next entry of the current bucket. */
    public void add(MemorySegment key, MemorySegment value) throws IOException {
        // A slice would keep its whole segment in memory until the leaf is full.
        var entry = new LeafEntry(copy(key), copy(value), LeafEntry.Kind.VALUE);
        long size = PageLayout.LEAF_ELEMENT + entry.size();
        int unused = Math.floorMod(-leafBytes, pageSize);
        if (size > unused && unused <= leafBytes / MAX_UNUSED_PART) {
            endLeaf();
        }
        leaf.add(entry);
        leafBytes += size;
    }

    /** Ends the current bucket, and returns its value for the root bucket. */
    public MemorySegment endBucket(long sequence) throws IOException {
        if (leaf.isEmpty()) {
            return PageEncoder.inlineBucket(sequence, leaf);
        }
        endLeaf();
        for (int level = 0; levels.get(level).size() > 1; level++) {
            endBranch(level, levels.get(level));
        }
        long root = levels.getLast().getFirst().page();
        levels.clear();
        return PageEncoder.treeBucket(root, sequence);
    }

    /** Writes the root bucket, and the metas as etcd streams them: the second is one transaction older. */
    public void finish(Collection<LeafEntry> buckets) throws IOException {
        long root = append(PageEncoder.leaf(nextPage, pageSize, buckets));
        try {
            writer.submit();
            writer.finish();
        } catch (InterruptedException _) {
            throw interrupted();
        }
        writeBack.finish();
        file.position(0);
        for (int transaction = LAST_TRANSACTION; transaction > 0; transaction--) {
            var meta = new Meta(pageSize, root, 0, PageLayout.NO_FREELIST, nextPage, transaction);
            write(file, PageEncoder.meta(meta).asByteBuffer());
        }
    }

    /** Ends the thread that writes. The file stays open. */
    @Override
    public void close() {
        writer.close();
    }

    private void endLeaf() throws IOException {
        addChild(0, leaf.getFirst().key(), PageEncoder.leaf(nextPage, pageSize, leaf));
        leaf.clear();
        leafBytes = PageLayout.PAGE_HEADER;
    }

    private void endBranch(int level, List<PageEncoder.Child> children) throws IOException {
        addChild(level + 1, children.getFirst().key(), PageEncoder.branch(nextPage, pageSize, children));
        children.clear();
    }

    private void addChild(int level, MemorySegment key, MemorySegment page) throws IOException {
        if (level == levels.size()) {
            levels.add(new ArrayList<>());
        }
        List<PageEncoder.Child> children = levels.get(level);
        children.add(new PageEncoder.Child(key, append(page)));
        // Two stay for the last branch: bbolt panics when it rebalances an only child.
        if (children.size() == fanout + 2) {
            endBranch(level, children.subList(0, fanout));
        }
    }

    private long append(MemorySegment page) throws IOException {
        long id = nextPage;
        ByteBuffer bytes = page.asByteBuffer();
        try {
            if (id == 2) {
                // Room for the metas, so that each write starts at a multiple of the buffer's size.
                writer.next().position(2 * pageSize);
            }
            for (int at = 0; at < bytes.limit(); at += pageSize, nextPage++) {
                if (!writer.next().hasRemaining()) {
                    writer.submit();
                }
                writer.next().put(bytes.slice(at, pageSize));
            }
        } catch (InterruptedException _) {
            throw interrupted();
        }
        return id;
    }

    /** Keeps the thread's interrupt. */
    static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted while building the snapshot");
    }

    /**
     * Returns whether this class wrote a file. A defragmented db can be in its second transaction too, but then its page 2 is still
     * the first freelist.
     */
    public static boolean wrote(BboltFile file) throws IOException {
        return file.meta().transaction() == LAST_TRANSACTION && file.page(2).type() == Page.Type.LEAF;
    }

    /** Writes all remaining bytes. */
    static void write(FileChannel file, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            file.write(bytes);
        }
    }

    private static MemorySegment copy(MemorySegment bytes) {
        return MemorySegment.ofArray(bytes.toArray(ValueLayout.JAVA_BYTE));
    }
}
