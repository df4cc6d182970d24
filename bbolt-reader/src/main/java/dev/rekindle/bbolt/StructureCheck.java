package dev.rekindle.bbolt;

import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.DEPTH;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.FREELIST;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.KEY_ORDER;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.PAGE_FLAGS;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.PAGE_RANGE;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.PAGE_REFERENCED_TWICE;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.SEPARATOR;
import static dev.rekindle.bbolt.SnapshotCorruptException.corrupt;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks the whole structure of a file. Covers everything that bbolt checks in {@code Tx.Check} ({@code tx_check.go})
 * and, since 1.3.7, on opening, plus inline buckets and element bounds, which bbolt trusts.
 *
 * <ul>
 *   <li>both meta pages have the right number and type;
 *   <li>every page in a tree has the right number, is a branch or leaf, and is below the high-water mark with its
 *       overflow;
 *   <li>no pages overlap, and none is both in a tree and in the freelist;
 *   <li>keys ascend strictly and are within their parent branches' ranges; all elements are within their page;
 *   <li>a stored freelist ascends, has no duplicates, and together with the trees accounts for every page.
 * </ul>
 *
 * <p>Stops at the first error. Reads page by page in key order. Needs one bit per page plus the pages of one path.
 */
public final class StructureCheck {
    /** A bitmap for this many pages takes 64 MiB. etcd's recommended limit of 8 GiB is only 2 million pages. */
    private static final long MAX_PAGES = 1L << 29;

    private final BboltFile file;
    private final PageReader reads;
    private final int highWaterMark;
    private final BitSet reachable = new BitSet();
    private final BitSet free = new BitSet();
    private long entries;

    private StructureCheck(BboltFile file) throws SnapshotCorruptException {
        long pages = file.meta().highWaterMark();
        if (pages > MAX_PAGES) {
            throw corrupt(PAGE_RANGE, "high-water mark")
                    .expected("at most " + MAX_PAGES + " pages")
                    .found(pages + " pages");
        }
        this.file = file;
        this.reads = file.reads();
        this.highWaterMark = (int) pages;
    }

    /**
     * Checks the file and returns its page and entry counts.
     *
     * @throws SnapshotCorruptException at the first error
     */
    public static Counts run(BboltFile file) throws IOException {
        return new StructureCheck(file).all();
    }

    /**
     * The page and entry counts of a valid file.
     *
     * @param reachablePages pages in trees, overflow included, with the two metas and the stored freelist
     * @param freePages pages that nothing refers to
     * @param entries keys in all buckets, buckets themselves not counted
     */
    public record Counts(long reachablePages, long freePages, long entries) {}

    private Counts all() throws IOException {
        requireMetaHeader(0);
        requireMetaHeader(1);
        reachable.set(0, 2);
        if (file.meta().hasFreelist()) {
            readFreelist();
        }
        bucket(file.root(), 0);
        if (file.meta().hasFreelist()) {
            requireAllAccountedFor();
        }
        long used = reachable.cardinality();
        return new Counts(used, highWaterMark - used, entries);
    }

    private void requireMetaHeader(long id) throws IOException {
        Page page = file.page(id);
        if (page.type() != Page.Type.META) {
            throw corrupt(PAGE_FLAGS, "type of page " + id)
                    .page(id)
                    .offset(page.offset() + PageLayout.PAGE_FLAGS)
                    .expected("a meta page")
                    .found("a " + page.type() + " page");
        }
    }

    private void bucket(Bucket bucket, int depth) throws IOException {
        Page first = bucket.first();
        if (!bucket.isInline()) {
            claim(first);
        }
        tree(first, new Range(null, null), depth);
    }

    /** Checks a page that has been claimed, and everything below it. */
    private void tree(Page page, Range range, int depth) throws IOException {
        if (depth > Cursor.MAX_DEPTH) {
            throw corrupt(DEPTH, "nesting of trees and buckets")
                    .page(page.id())
                    .offset(page.offset())
                    .expected("at most " + Cursor.MAX_DEPTH + " levels")
                    .found("one more");
        }
        requireOrder(page, range);
        switch (page.type()) {
            case BRANCH -> children(page, range, depth);
            case LEAF -> entries(page, depth);
            case META, FREELIST, UNKNOWN -> throw new IllegalStateException(page + " in a tree");
        }
    }

    private void children(Page branch, Range range, int depth) throws IOException {
        for (int i = 0; i < branch.count(); i++) {
            Page child = reads.page(branch.child(i), branch.id()).requireTree();
            claim(child);
            var keys = new Range(branch.key(i), i + 1 < branch.count() ? branch.key(i + 1) : range.end);
            tree(child, keys, depth + 1);
        }
    }

    private void entries(Page leaf, int depth) throws IOException {
        for (int i = 0; i < leaf.count(); i++) {
            if (leaf.isBucket(i)) {
                bucket(Bucket.at(reads, leaf, i), depth + 1);
            } else {
                entries++;
            }
        }
    }

    private void requireOrder(Page page, Range range) throws IOException {
        @Nullable MemorySegment before = null;
        for (int i = 0; i < page.count(); i++) {
            MemorySegment key = page.key(i);
            if (before != null && PageLayout.compareKeys(before, key) >= 0) {
                throw corrupt(KEY_ORDER, "keys of a page")
                        .page(page.id())
                        .offset(page.offset() + PageLayout.element(i))
                        .expected("a key after " + PageLayout.describe(before))
                        .found(PageLayout.describe(key));
            }
            before = key;
        }
        if (page.count() > 0) {
            range.require(page, 0);
            range.require(page, page.count() - 1);
        }
    }

    /** Marks a page and its overflow as used. Throws if any of them is already used or free. */
    private void claim(Page page) throws SnapshotCorruptException {
        int from = Math.toIntExact(page.id());
        int to = Math.toIntExact(from + page.size() / file.meta().pageSize());
        int twice = reachable.nextSetBit(from);
        if (twice >= 0 && twice < to) {
            throw corrupt(PAGE_REFERENCED_TWICE, "page in a tree")
                    .page(page.id())
                    .offset(page.offset())
                    .expected("pages " + from + " to " + (to - 1) + " used once")
                    .found("page " + twice + " used a second time");
        }
        int freed = free.nextSetBit(from);
        if (freed >= 0 && freed < to) {
            throw corrupt(FREELIST, "page in a tree")
                    .page(page.id())
                    .offset(page.offset())
                    .expected("no page that is free")
                    .found("page " + freed + " in the freelist");
        }
        reachable.set(from, to);
    }

    private void readFreelist() throws IOException {
        Page page = file.page(file.meta().freelist());
        Freelist freelist = Freelist.of(page);
        claim(page);
        freelist.forEach(highWaterMark, (id, offset) -> {
            if (reachable.get(id)) {
                throw corrupt(FREELIST, "freelist entry")
                        .page(page.id())
                        .offset(offset)
                        .expected("no page of the freelist itself")
                        .found("page " + id);
            }
            free.set(id);
        });
    }

    private void requireAllAccountedFor() throws SnapshotCorruptException {
        var known = (BitSet) reachable.clone();
        known.or(free);
        int lost = known.nextClearBit(0);
        if (lost < highWaterMark) {
            throw corrupt(FREELIST, "page")
                    .page(lost)
                    .offset((long) lost * file.meta().pageSize())
                    .expected("it in a tree or in the freelist")
                    .found("it in neither");
        }
    }

    /** The key range of a subtree: {@code start} inclusive, {@code end} exclusive; null means unbounded. */
    private record Range(
            @Nullable MemorySegment start, @Nullable MemorySegment end) {
        void require(Page page, int index) throws IOException {
            MemorySegment key = page.key(index);
            if (start != null && PageLayout.compareKeys(key, start) < 0) {
                throw outside(page, index, "a key from " + PageLayout.describe(start) + " on", key);
            }
            if (end != null && PageLayout.compareKeys(key, end) >= 0) {
                throw outside(page, index, "a key before " + PageLayout.describe(end), key);
            }
        }

        private static SnapshotCorruptException outside(Page page, int index, String expected, MemorySegment key) {
            return corrupt(SEPARATOR, "key of a child page")
                    .page(page.id())
                    .offset(page.offset() + PageLayout.element(index))
                    .expected(expected)
                    .found(PageLayout.describe(key));
        }
    }
}
