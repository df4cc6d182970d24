package dev.rekindle.snapshot;

import dev.rekindle.bbolt.SnapshotCorruptException;

/**
 * A page with overflow, which arrives one file page at a time. It may be live or stale, so the pages that it covers are
 * also checked individually.
 */
sealed interface SpanningPage permits WholePage, LargeLeaf {
    /** Returns the page number. */
    long page();

    /** Returns the number of overflow pages. */
    long overflow();

    /** Returns the maximum memory that it needs, in bytes. */
    long memory();

    /**
     * Consumes the next {@code length} bytes of the page.
     *
     * @throws SnapshotCorruptException if the page is invalid
     */
    void accept(byte[] bytes, int from, int length) throws SnapshotCorruptException;
}
