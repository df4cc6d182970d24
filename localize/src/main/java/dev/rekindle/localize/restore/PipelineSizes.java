package dev.rekindle.localize.restore;

/**
 * The memory limits of a pipeline: {@code chunks × chunkBytes} off-heap, plus unflushed data in the page cache.
 *
 * @param chunkBytes size of one buffer
 * @param chunks number of buffers, and so how far the fastest stage can be ahead of the slowest
 * @param flushBytes interval of background flushes. Without them, gigabytes of dirty pages would stall a small memory
 *     cgroup and slow down the final sync
 */
public record PipelineSizes(int chunkBytes, int chunks, long flushBytes) {
    /** 16 × 256 KiB fits in the CPU caches. With 1 MiB chunks, the kernel's reads and writes took 50% longer. */
    public static final PipelineSizes DEFAULT = new PipelineSizes(256 << 10, 16, 64L << 20);

    /** Rejects sizes with which a pipeline cannot run. */
    public PipelineSizes {
        if (chunkBytes < 1 || chunks < 2 || flushBytes < 1) {
            throw new IllegalArgumentException(
                    "chunkBytes " + chunkBytes + ", chunks " + chunks + ", flushBytes " + flushBytes);
        }
    }
}
