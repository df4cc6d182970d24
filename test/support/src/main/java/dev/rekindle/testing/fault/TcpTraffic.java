package dev.rekindle.testing.fault;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The byte count and rate limit of one direction of a {@link TcpFaultProxy}. Thread-safe. */
final class TcpTraffic {
    private static final int PIECES_PER_SECOND = 20;

    private final AtomicLong passed = new AtomicLong();
    private final AtomicLong bytesPerSecond = new AtomicLong();

    long passed() {
        return passed.get();
    }

    void count(int bytes) {
        passed.addAndGet(bytes);
    }

    void throttle(long limit) {
        bytesPerSecond.set(limit);
    }

    /** Returns the chunk size, which is small under a rate limit to keep the flow even. */
    int chunkSize(int most) {
        long limit = bytesPerSecond.get();
        return limit == 0 ? most : Math.clamp(limit / PIECES_PER_SECOND, 1, most);
    }

    /** Waits as long as the rate limit requires, or until the proxy closes. */
    void pace(int bytes, CountDownLatch end) throws InterruptedException {
        long limit = bytesPerSecond.get();
        if (limit > 0 && end.await(Duration.ofSeconds(bytes).dividedBy(limit).toNanos(), TimeUnit.NANOSECONDS)) {
            throw new InterruptedException("the proxy is closed");
        }
    }
}
