package dev.rekindle.snapshot;

/**
 * The summary of one valid leaf.
 *
 * @param crc CRC-32C over key and value of every entry in order
 * @param length bytes covered by {@code crc}
 * @param pointer where the rows or the leaf's bytes are stored, or {@link #NO_POINTER}
 * @param checksums the position of the rows in the {@link ChecksumBuffer}, or {@link #NO_POINTER}
 */
record LeafSummary(PageKeyTracker keys, int crc, long length, LeafContent content, long pointer, long checksums) {
    /** Only this summary of the leaf is stored. */
    static final long NO_POINTER = -1;
}
