package dev.rekindle.snapshot;

import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.LIMIT;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.PAGE_RANGE;
import static dev.rekindle.bbolt.SnapshotCorruptException.corrupt;

import dev.rekindle.bbolt.Meta;
import dev.rekindle.bbolt.PageLayout;
import dev.rekindle.bbolt.SnapshotCorruptException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks every page position in file order. Verifies each page that has a branch or leaf header with the right page
 * number, and records a few bytes about it. Which pages are live and which are stale is determined at the end, from the
 * root. So damage is only recorded here, unless the meta page refers to that page directly. Not thread-safe.
 */
final class PageScanner implements SpanningPages.Outcome, AutoCloseable {
    /** Larger pages are not assembled in memory. etcd's default request limit is 1.5 MiB. */
    private static final long MAX_IN_MEMORY_PAGE_BYTES = 1 << 20;

    private static final int MAX_FINDINGS = 256;
    /** An etcd snapshot needs 24 bytes per page, and 64 at worst. A file that exceeds this allowance is forged. */
    private static final long MEMORY_FLOOR = 32L << 20;

    private static final long MEMORY_PER_PAGE = 64;
    private static final long MAX_BRANCH_MEMORY = 1L << 30;
    private static final int CHECK_MEMORY_EVERY = 64;

    private final Meta meta;
    private final PageIndex pages = new PageIndex();
    private final BranchIndex children = new BranchIndex();
    private final KeptLeaves kept = new KeptLeaves();
    private final RowScan rows;
    private final LeafScan leaves;
    private final BranchScan branches;
    private final FreelistScan freelist;
    private final SpanningPages spanning = new SpanningPages();
    private final Map<Long, SnapshotCorruptException> findings = new HashMap<>();

    PageScanner(Meta meta, RowScan rows) {
        this.meta = meta;
        this.rows = rows;
        this.leaves = new LeafScan(rows, kept);
        this.branches = new BranchScan(children, meta.highWaterMark());
        this.freelist = new FreelistScan(meta);
    }

    /** Returns whether all pages below the high-water mark are consumed. */
    boolean isComplete() {
        return pages.pages() == meta.highWaterMark();
    }

    /** Consumes the next page: {@code pageSize} bytes from {@code from}. */
    void page(byte[] bytes, int from) throws SnapshotCorruptException {
        long id = pages.pages();
        var image = new PageImage(bytes, from, meta.pageSize(), id, id * meta.pageSize());
        boolean tree =
                image.id() == id && (image.flags() == PageLayout.FLAG_LEAF || image.flags() == PageLayout.FLAG_BRANCH);
        if (id < 2) {
            image.requireMeta();
        }
        if (id == meta.root() && !tree) {
            throw image.notATree();
        }
        if (freelist.covers(id)) {
            freelist.accept(image);
        }
        if (id < 2 || image.id() != id) {
            pages.unknown();
        } else if (!tree) {
            recordDamage(id, image.notATree());
            pages.damaged();
        } else if (image.overflow() == 0) {
            single(image);
        } else {
            startSpanningPage(image);
        }
        if (!spanning.isEmpty()) {
            spanning.accept(image, this);
        }
        if (id % CHECK_MEMORY_EVERY == 0) {
            checkMemory();
        }
    }

    Meta meta() {
        return meta;
    }

    PageIndex pages() {
        return pages;
    }

    BranchIndex children() {
        return children;
    }

    KeptLeaves kept() {
        return kept;
    }

    RowScan rows() {
        return rows;
    }

    /** Returns the leaf scan, for the pages inside inline buckets. */
    LeafScan leaves() {
        return leaves;
    }

    FreelistScan freelist() {
        return freelist;
    }

    /** Returns the error for a page, unless there were too many errors to record it. */
    Optional<SnapshotCorruptException> finding(long page) {
        return Optional.ofNullable(findings.get(page));
    }

    /** Returns the part of the memory use that grows with the number of pages, in bytes. */
    long memory() {
        return pages.memory() + children.memory() + kept.memory();
    }

    @Override
    public void close() {
        kept.close();
    }

    private void single(PageImage image) throws SnapshotCorruptException {
        try {
            if (image.flags() == PageLayout.FLAG_BRANCH) {
                long place = branches.scan(image);
                pages.branch(image.count(), place);
            } else {
                pages.leaf(leaf(image));
            }
        } catch (SnapshotCorruptException damage) {
            recordOrThrow(image.page(), damage);
            pages.damaged();
        }
    }

    private LeafSummary leaf(PageImage image) throws SnapshotCorruptException {
        LeafSummary facts = leaves.scan(image);
        if (facts.content() == LeafContent.INVALID_ROWS) {
            recordDamage(image.page(), leaves.invalidRow(image));
        }
        if (image.page() == meta.root() && EtcdBucket.areAllOf(new LeafEntries(image))) {
            leaves.expectNoNestedBuckets();
        }
        return facts;
    }

    private void startSpanningPage(PageImage image) throws SnapshotCorruptException {
        long handle = pages.reserve();
        SpanningPage page;
        try {
            page = spanningPage(image);
        } catch (SnapshotCorruptException damage) {
            damaged(image.page(), handle, damage);
            return;
        }
        spanning.add(page, handle, image, this);
    }

    private SpanningPage spanningPage(PageImage image) throws SnapshotCorruptException {
        if (image.overflow() >= meta.highWaterMark() - image.page()) {
            throw image.damage(PAGE_RANGE, "overflow", PageLayout.PAGE_OVERFLOW)
                    .expected("pages below " + meta.highWaterMark())
                    .found(image.overflow() + " more pages");
        }
        long size = (image.overflow() + 1) * meta.pageSize();
        if (size <= MAX_IN_MEMORY_PAGE_BYTES) {
            return new WholePage(image.page(), image.overflow(), meta.pageSize(), spanning.buffer((int) size));
        }
        if (image.flags() == PageLayout.FLAG_BRANCH) {
            throw image.damage(LIMIT, "branch", PageLayout.PAGE_OVERFLOW)
                    .expected("at most " + MAX_IN_MEMORY_PAGE_BYTES + " bytes")
                    .found(size + " bytes");
        }
        return new LargeLeaf(image, size, rows.fork());
    }

    /** Checks a page after its last overflow page. */
    @Override
    public void ended(SpanningPage page, long handle) throws SnapshotCorruptException {
        switch (page) {
            case LargeLeaf large -> pages.lateLeaf(handle, page.overflow(), large.summary(rows));
            case WholePage whole -> {
                PageImage image = whole.image();
                if (image.flags() == PageLayout.FLAG_BRANCH) {
                    long place = branches.scan(image);
                    pages.lateBranch(handle, page.overflow(), image.count(), place);
                } else {
                    pages.lateLeaf(handle, page.overflow(), leaf(image));
                }
            }
        }
    }

    @Override
    public void damaged(long page, long handle, SnapshotCorruptException damage) throws SnapshotCorruptException {
        recordOrThrow(page, damage);
        pages.lateDamaged(handle);
    }

    /** Records damage in a page that may be live. Throws if it is the root page. */
    private void recordOrThrow(long page, SnapshotCorruptException damage) throws SnapshotCorruptException {
        if (page == meta.root()) {
            throw damage;
        }
        recordDamage(page, damage);
    }

    private void recordDamage(long page, SnapshotCorruptException damage) {
        if (findings.size() < MAX_FINDINGS) {
            findings.put(page, damage);
        }
    }

    private void checkMemory() throws SnapshotCorruptException {
        long limit = MEMORY_FLOOR + MEMORY_PER_PAGE * pages.pages();
        if (memory() > limit || children.memory() > MAX_BRANCH_MEMORY) {
            throw corrupt(LIMIT, "memory for the index of " + pages.pages() + " pages")
                    .expected("at most " + limit + " bytes")
                    .found(memory() + " bytes");
        }
    }
}
