package dev.rekindle.localize.materialize;

import dev.rekindle.bbolt.Meta;
import dev.rekindle.bbolt.internal.LeafEntry;
import dev.rekindle.bbolt.internal.PageEncoder;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The pages appended to a database, in page number order. Not thread-safe. */
final class NewPages {
    private final int pageSize;
    private final List<DatabaseWrite> writes = new ArrayList<>();
    private long next;

    NewPages(Meta meta) {
        this.pageSize = meta.pageSize();
        this.next = meta.highWaterMark();
    }

    /** Appends a leaf and returns its number. */
    long addLeaf(Collection<LeafEntry> entries) {
        return add(PageEncoder.leaf(next, pageSize, entries));
    }

    /** Appends a branch and returns its number. */
    long addBranch(List<PageEncoder.Child> children) {
        return add(PageEncoder.branch(next, pageSize, children));
    }

    /**
     * Returns the value of a bucket with these entries: inline if bbolt would inline it (bucket.go, {@code
     * inlineable}), otherwise on a new page.
     */
    MemorySegment bucket(long sequence, BucketEntries entries) {
        return entries.imageSize() <= pageSize / 4
                ? PageEncoder.inlineBucket(sequence, entries.all())
                : PageEncoder.treeBucket(addLeaf(entries.all()), sequence);
    }

    /** Returns the last page number plus one. */
    long highWaterMark() {
        return next;
    }

    List<DatabaseWrite> writes() {
        return List.copyOf(writes);
    }

    private long add(MemorySegment page) {
        long id = next;
        writes.add(new DatabaseWrite(Math.multiplyExact(id, (long) pageSize), page.asByteBuffer()));
        next = Math.addExact(next, page.byteSize() / pageSize);
        return id;
    }
}
