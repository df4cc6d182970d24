package dev.rekindle.localize.materialize;

import static dev.rekindle.bbolt.SnapshotCorruptException.corrupt;

import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.bbolt.Bucket;
import dev.rekindle.bbolt.Page;
import dev.rekindle.bbolt.PageLayout;
import dev.rekindle.bbolt.SnapshotCorruptException.Kind;
import dev.rekindle.bbolt.internal.LeafEntry;
import dev.rekindle.bbolt.internal.PageEncoder;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.List;

/**
 * Replaces the value of one row in a bucket of any size. Like bbolt, it rewrites only the row's leaf and the branches
 * above it.
 */
final class RowReplacement {
    private final BboltFile database;
    private final NewPages pages;

    RowReplacement(BboltFile database, NewPages pages) {
        this.database = database;
        this.pages = pages;
    }

    /** Replaces the row, which must exist, and returns the bucket's new value. */
    MemorySegment replace(Bucket bucket, String name, LeafEntry row) throws IOException {
        if (bucket.isInline()) {
            return pages.bucket(
                    bucket.sequence(),
                    BucketEntries.read(bucket, "inline bucket " + name, LeafEntry.Kind.VALUE)
                            .put(row));
        }
        return PageEncoder.treeBucket(replace(bucket.first(), name, row, 0), bucket.sequence());
    }

    /** Returns the number of the page that replaces this one. */
    private long replace(Page page, String name, LeafEntry row, int depth) throws IOException {
        if (page.type() == Page.Type.LEAF) {
            return pages.addLeaf(leaf(page, name).put(row).all());
        }
        if (page.type() != Page.Type.BRANCH || page.count() == 0 || depth == RowAppender.MAX_DEPTH) {
            throw corrupt(Kind.PAGE_FLAGS, "page in the tree of bucket " + name)
                    .page(page.id())
                    .expected("a leaf, at most " + RowAppender.MAX_DEPTH + " levels deep")
                    .found(page.toString());
        }
        List<PageEncoder.Child> children = RowAppender.children(page, name);
        int index = children.size() - 1;
        while (index > 0 && PageLayout.compareKeys(children.get(index).key(), row.key()) > 0) {
            index--;
        }
        PageEncoder.Child old = children.get(index);
        children.set(index, new PageEncoder.Child(old.key(), replace(database.page(old.page()), name, row, depth + 1)));
        return pages.addBranch(children);
    }

    private static BucketEntries leaf(Page page, String name) throws IOException {
        BucketEntries entries = new BucketEntries("leaf of bucket " + name);
        for (int i = 0; i < page.count(); i++) {
            entries.put(new LeafEntry(
                    page.key(i), page.value(i), page.isBucket(i) ? LeafEntry.Kind.BUCKET : LeafEntry.Kind.VALUE));
        }
        return entries;
    }
}
