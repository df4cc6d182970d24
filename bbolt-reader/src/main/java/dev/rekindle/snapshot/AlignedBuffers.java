package dev.rekindle.snapshot;

import java.nio.ByteBuffer;

/**
 * Allocates off-heap buffers for reading files.
 *
 * <p>A large buffer from {@link ByteBuffer#allocateDirect} starts 16 bytes into a memory page. On some AMD CPUs, the kernel
 * copies from the page cache to such an address about five times slower than to the start of a page.
 */
public final class AlignedBuffers {
    private static final int PAGE_BYTES = 4096;

    private AlignedBuffers() {}

    /** Returns a direct buffer of exactly {@code capacity} bytes that starts at a memory page. */
    public static ByteBuffer allocate(int capacity) {
        ByteBuffer padded = ByteBuffer.allocateDirect(Math.addExact(capacity, PAGE_BYTES));
        return padded.slice(PAGE_BYTES - padded.alignmentOffset(0, PAGE_BYTES), capacity);
    }
}
