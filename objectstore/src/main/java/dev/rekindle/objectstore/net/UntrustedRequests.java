package dev.rekindle.objectstore.net;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs the requests of a JDK server and limits the resources of unauthenticated clients. The server reads handshake and
 * headers on the request's thread, and an interrupt closes the connection. A request is interrupted at its deadline, or
 * when the limit is reached and it is the oldest.
 */
public final class UntrustedRequests implements Executor, AutoCloseable {
    /** Each request uses about 100 KiB of buffers. */
    private static final int MAX_REQUESTS = 128;

    private final Duration deadline;
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("request-deadlines").daemon().factory());
    private final SequencedMap<Thread, Future<?>> untrusted = new LinkedHashMap<>(); // guarded by this

    /** Gives each request this long to end or to become {@linkplain #trustCurrent trusted}. */
    public UntrustedRequests(Duration deadline) {
        this.deadline = deadline;
        timer.setRemoveOnCancelPolicy(true);
    }

    @Override
    public synchronized void execute(Runnable request) {
        if (untrusted.size() == MAX_REQUESTS) {
            abort(untrusted.sequencedKeySet().getFirst());
        }
        Thread thread = Thread.ofVirtual().name("request").unstarted(() -> {
            try {
                request.run();
            } finally {
                forget(Thread.currentThread());
            }
        });
        untrusted.put(thread, timer.schedule(() -> abort(thread), deadline.toMillis(), TimeUnit.MILLISECONDS));
        thread.start();
    }

    /** Removes the limits from the current thread's request. Fails if it was already aborted. */
    public void trustCurrent() throws InterruptedIOException {
        if (!forget(Thread.currentThread())) {
            throw new InterruptedIOException("the request took too long");
        }
    }

    private synchronized void abort(Thread thread) {
        if (forget(thread)) {
            thread.interrupt();
        }
    }

    private synchronized boolean forget(Thread thread) {
        Future<?> timeout = untrusted.remove(thread);
        if (timeout != null) {
            timeout.cancel(false);
        }
        return timeout != null;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
