package dev.rekindle.localize.source;

import java.nio.ByteBuffer;

/**
 * Feeds a response body to a sink and tracks when the last byte arrived. Once abandoned it never uses the sink again,
 * so the next attempt can fill the sink's buffer.
 */
final class BodyReceiver implements ByteSink {
    private final ByteSink sink;
    private boolean abandoned;
    private volatile boolean delivering;
    private volatile boolean received;
    private volatile long lastByte = System.nanoTime();

    BodyReceiver(ByteSink sink) {
        this.sink = sink;
    }

    @Override
    public synchronized void accept(ByteBuffer bytes) throws TransientDownloadException, InterruptedException {
        if (abandoned) {
            throw new InterruptedException("the request was abandoned");
        }
        received = true;
        delivering = true;
        try {
            sink.accept(bytes);
        } finally {
            lastByte = System.nanoTime();
            delivering = false;
        }
    }

    boolean hasReceived() {
        return received;
    }

    /** Returns the nanoseconds since the last byte, or 0 while the sink is busy. */
    long idleNanos() {
        return delivering ? 0 : System.nanoTime() - lastByte;
    }

    /** Stops delivery. Waits for a busy sink, so the caller interrupts the delivering thread first. */
    synchronized void abandon() {
        abandoned = true;
    }
}
