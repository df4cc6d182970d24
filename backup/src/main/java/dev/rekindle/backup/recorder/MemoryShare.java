package dev.rekindle.backup.recorder;

import java.util.concurrent.atomic.AtomicLong;

/** One recorder's part of the heap that all recorders of a JVM may fill with changes that are not stored yet. */
final class MemoryShare {
    static final long TOTAL = Runtime.getRuntime().maxMemory() / 4;

    /** Busy recorders cannot take this from a quiet one. */
    private static final long GUARANTEED = 64 << 10;

    /** Holds the largest value that etcd accepts by default. A recorder that has nothing else always gets it. */
    static final long ONE_VALUE = 2 << 20;

    private static final AtomicLong USED = new AtomicLong();

    private final long limit;
    private long held;
    private boolean closed;

    MemoryShare(long limit) {
        this.limit = limit;
    }

    /** Grants up to half of what the others have left. */
    synchronized boolean tryAdd(long bytes) {
        long allowed = Math.max(held == 0 ? ONE_VALUE : GUARANTEED, (TOTAL - USED.get() + held) / 2);
        if (held + bytes > Math.min(limit, allowed)) {
            return false;
        }
        add(bytes);
        return true;
    }

    /** Counts bytes without a check, or releases them if the number is negative. */
    synchronized void add(long bytes) {
        if (!closed) {
            held += bytes;
            USED.addAndGet(bytes);
        }
    }

    synchronized void close() {
        add(-held);
        closed = true;
    }
}
