package dev.rekindle.common.stream;

import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A reusable pipeline buffer. The queues that it passes through synchronize access to its fields. */
final class Chunk {
    final ByteBuffer data;
    final AtomicInteger pending = new AtomicInteger();
    long position;

    private final BlockingQueue<Chunk> pool;

    Chunk(ByteBuffer data, BlockingQueue<Chunk> pool) {
        this.data = data;
        this.pool = pool;
    }

    /** Records that one stage is done with the chunk. The last stage returns it to the pool. */
    void release() {
        if (pending.decrementAndGet() == 0) {
            pool.add(this);
        }
    }
}
