package dev.rekindle.snapshot;

import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.DEPTH;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.FREELIST;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.PAGE_ID;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.PAGE_RANGE;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.PAGE_REFERENCED_TWICE;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.SEPARATOR;
import static dev.rekindle.bbolt.SnapshotCorruptException.corrupt;

import dev.rekindle.bbolt.Meta;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.snapshot.BranchIndex.Child;
import dev.rekindle.snapshot.PageRecord.Branch;
import dev.rekindle.snapshot.PageRecord.Damaged;
import dev.rekindle.snapshot.PageRecord.Leaf;
import dev.rekindle.snapshot.PageRecord.Unknown;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * Walks trees from their roots through the records of a {@link PageScanner}. Checks that every page is a valid branch
 * or leaf, is referenced once, and has its keys within its parents' range. Always terminates, because no page is
 * visited twice. Not thread-safe.
 */
final class TreeWalk {
    /** As in {@code StructureCheck}: a tree of this depth would not fit on any disk. */
    private static final int MAX_DEPTH = 64;

    private final PageScanner scanned;
    private final Meta meta;
    private final BitSet used = new BitSet();

    TreeWalk(PageScanner scanned) {
        this.scanned = scanned;
        this.meta = scanned.meta();
        used.set(0, 2);
    }

    /** Receives the leaves of a tree in key order. */
    interface LeafVisitor {
        void leaf(long page, Leaf leaf, int depth) throws SnapshotCorruptException;
    }

    /**
     * Walks the tree of one bucket.
     *
     * @param parent the page whose entry names the root
     * @param depth levels above the root
     */
    void tree(long root, long parent, int depth, LeafVisitor visitor) throws SnapshotCorruptException {
        if (root < 2 || root >= meta.highWaterMark()) {
            throw damage(PAGE_RANGE, "root page of a bucket", parent)
                    .expected("a page from 2 to " + (meta.highWaterMark() - 1))
                    .found("page " + Long.toUnsignedString(root));
        }
        subtree(root, new Range(Optional.empty(), Optional.empty()), depth, visitor);
    }

    /** Requires a stored freelist to list exactly the pages that are in no tree. Call after all trees are walked. */
    void requireFreelistAgrees() throws SnapshotCorruptException {
        if (!meta.hasFreelist()) {
            return;
        }
        BitSet free = scanned.freelist().pages();
        claim(meta.freelist(), scanned.freelist().overflow());
        if (free.intersects(used)) {
            free.and(used);
            throw damage(FREELIST, "page in a tree", free.nextSetBit(0))
                    .expected("a page that is not in the freelist")
                    .found("it in both");
        }
        free.or(used);
        long lost = free.nextClearBit(0);
        if (lost < meta.highWaterMark()) {
            throw damage(FREELIST, "page", lost)
                    .expected("it in a tree or in the freelist")
                    .found("it in neither");
        }
    }

    private void subtree(long page, Range range, int depth, LeafVisitor visitor) throws SnapshotCorruptException {
        if (depth > MAX_DEPTH) {
            throw damage(DEPTH, "nesting of trees and buckets", page)
                    .expected("at most " + MAX_DEPTH + " levels")
                    .found("one more");
        }
        switch (scanned.pages().read(page)) {
            case Unknown() ->
                throw damage(PAGE_ID, "page in a tree", page)
                        .expected("a branch or leaf page with the number " + page)
                        .found("something else");
            case Damaged() -> throw finding(page);
            case Leaf leaf -> {
                claim(page, leaf.overflow());
                if (leaf.count() > 0) {
                    range.require(this, page, leaf.first(), leaf.last());
                }
                visitor.leaf(page, leaf, depth);
            }
            case Branch branch -> {
                claim(page, branch.overflow());
                List<Child> children = scanned.children().read(branch.children(), branch.count());
                range.require(
                        this,
                        page,
                        children.getFirst().key(),
                        children.getLast().key());
                children(children, range, depth + 1, visitor);
            }
        }
    }

    private void children(List<Child> children, Range range, int depth, LeafVisitor visitor)
            throws SnapshotCorruptException {
        for (int i = 0; i < children.size(); i++) {
            Child child = children.get(i);
            Optional<Key> end =
                    i + 1 < children.size() ? Optional.of(children.get(i + 1).key()) : range.end;
            subtree(child.page(), new Range(Optional.of(child.key()), end), depth, visitor);
        }
    }

    private SnapshotCorruptException finding(long page) {
        return scanned.finding(page)
                .orElseGet(() -> damage(PAGE_ID, "page in a tree", page)
                        .expected("a valid branch or leaf page")
                        .found("one of many damaged pages"));
    }

    private void claim(long page, long overflow) throws SnapshotCorruptException {
        int from = Math.toIntExact(page);
        int to = Math.toIntExact(page + overflow + 1);
        // BitSet.nextSetBit would search beyond this page, up to the end of the file.
        for (int each = from; each < to; each++) {
            if (used.get(each)) {
                throw damage(PAGE_REFERENCED_TWICE, "page in a tree", page)
                        .expected("pages " + from + " to " + (to - 1) + " used once")
                        .found("page " + each + " used a second time");
            }
        }
        used.set(from, to);
    }

    private SnapshotCorruptException.Finding damage(SnapshotCorruptException.Kind kind, String what, long page) {
        return corrupt(kind, what).page(page).offset(page * meta.pageSize());
    }

    /** The keys that a subtree may hold: from {@code start}, inclusive, to {@code end}, exclusive. */
    private record Range(Optional<Key> start, Optional<Key> end) {
        void require(TreeWalk walk, long page, Key first, Key last) throws SnapshotCorruptException {
            if (start.isPresent() && first.compareTo(start.get()) < 0) {
                throw walk.damage(SEPARATOR, "first key of a page", page)
                        .expected("a key from " + start.get() + " on, according to its parent")
                        .found(first.toString());
            }
            if (end.isPresent() && last.compareTo(end.get()) >= 0) {
                throw walk.damage(SEPARATOR, "last key of a page", page)
                        .expected("a key before " + end.get() + ", according to its parent")
                        .found(last.toString());
            }
        }
    }
}
