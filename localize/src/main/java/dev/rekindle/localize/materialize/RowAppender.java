package dev.rekindle.localize.materialize;

import static dev.rekindle.bbolt.SnapshotCorruptException.corrupt;

import dev.rekindle.bbolt.BboltFile;
import dev.rekindle.bbolt.Bucket;
import dev.rekindle.bbolt.Page;
import dev.rekindle.bbolt.SnapshotCorruptException.Kind;
import dev.rekindle.bbolt.internal.LeafEntry;
import dev.rekindle.bbolt.internal.PageEncoder;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/**
 * Appends one row, greater than all others, to a bucket of any size. No user row is copied: the new row gets its own
 * leaf, and only the branches on the right-most path are rewritten.
 *
 * <p>Branches are never split, because a full one may overflow into a second page until bbolt next writes it. So no
 * branch ends up with a single child, which bbolt could not rebalance (node.go: "parent must have at least 2
 * children").
 */
final class RowAppender {
    /** Even with two children per branch, a deeper tree would not fit on any disk. */
    static final int MAX_DEPTH = 64;

    private static final String BUCKET = "key";

    private final BboltFile database;
    private final NewPages pages;

    RowAppender(BboltFile database, NewPages pages) {
        this.database = database;
        this.pages = pages;
    }

    /** Appends the row and returns the bucket's new value. */
    MemorySegment append(Bucket bucket, LeafEntry row) throws IOException {
        if (bucket.isInline()) {
            BucketEntries entries = BucketEntries.read(bucket, "inline bucket key", LeafEntry.Kind.VALUE)
                    .put(row);
            return pages.bucket(bucket.sequence(), entries);
        }
        return PageEncoder.treeBucket(appendToTree(bucket.first(), row), bucket.sequence());
    }

    private long appendToTree(Page root, LeafEntry row) throws IOException {
        long leaf = pages.addLeaf(List.of(row));
        List<Page> branches = rightmostBranches(root);
        if (branches.isEmpty()) {
            // The root is a leaf. Unless it is empty, it becomes the first of two children of a new root.
            return root.count() == 0
                    ? leaf
                    : pages.addBranch(List.of(
                            new PageEncoder.Child(root.key(0), root.id()), new PageEncoder.Child(row.key(), leaf)));
        }
        List<PageEncoder.Child> children = children(branches.getLast(), BUCKET);
        children.add(new PageEncoder.Child(row.key(), leaf));
        long child = pages.addBranch(children);
        for (Page branch : branches.reversed().subList(1, branches.size())) {
            List<PageEncoder.Child> above = children(branch, BUCKET);
            above.add(new PageEncoder.Child(above.removeLast().key(), child));
            child = pages.addBranch(above);
        }
        return child;
    }

    /** Returns the path from the root to the parent of the right-most leaf. */
    private List<Page> rightmostBranches(Page root) throws IOException {
        List<Page> branches = new ArrayList<>();
        Page page = root;
        while (page.type() == Page.Type.BRANCH && page.count() > 0) {
            branches.add(page);
            if (branches.size() > MAX_DEPTH) {
                throw corrupt(Kind.DEPTH, "tree of bucket key")
                        .page(page.id())
                        .expected("at most " + MAX_DEPTH + " levels")
                        .found("more");
            }
            page = database.page(page.child(page.count() - 1));
        }
        if (page.type() != Page.Type.LEAF) {
            throw corrupt(Kind.PAGE_FLAGS, "page in the tree of bucket key")
                    .page(page.id())
                    .expected("a leaf")
                    .found(page.toString());
        }
        return branches;
    }

    /** Returns a mutable copy of a branch's elements. */
    static List<PageEncoder.Child> children(Page branch, String bucket) throws IOException {
        if (branch.size() > BucketEntries.LIMIT || branch.count() >= PageEncoder.MAX_ELEMENTS - 1) {
            throw corrupt(Kind.PAGE_RANGE, "branch page of bucket " + bucket)
                    .page(branch.id())
                    .expected("fewer than " + (PageEncoder.MAX_ELEMENTS - 1) + " elements in " + BucketEntries.LIMIT
                            + " bytes")
                    .found(branch.toString());
        }
        List<PageEncoder.Child> children = new ArrayList<>(branch.count() + 1);
        for (int i = 0; i < branch.count(); i++) {
            children.add(new PageEncoder.Child(branch.key(i), branch.child(i)));
        }
        return children;
    }
}
