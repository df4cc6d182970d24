package dev.rekindle.snapshot;

/** What a scan records about one page position. */
sealed interface PageRecord {
    /** Not a branch or leaf with this page's number: an overflow page, an unused page, or the freelist. */
    record Unknown() implements PageRecord {}

    /** A header with this page's number, but invalid content. */
    record Damaged() implements PageRecord {}

    /**
     * A valid leaf.
     *
     * @param overflow number of overflow pages
     * @param first its first key; empty if it has no entries
     * @param last its last key
     * @param crc see {@link LeafSummary}
     */
    record Leaf(
            long overflow,
            int count,
            Key first,
            Key last,
            int crc,
            long length,
            LeafContent content,
            long pointer,
            long checksums)
            implements PageRecord {}

    /** A branch; its children are in the {@link BranchIndex}. */
    record Branch(long overflow, int count, long children) implements PageRecord {}
}
