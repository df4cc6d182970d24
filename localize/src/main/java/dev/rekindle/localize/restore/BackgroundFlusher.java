package dev.rekindle.localize.restore;

import dev.rekindle.localize.disk.DiskFile;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * Flushes a file in the background while it is being written. Every {@code boundary} bytes a flush starts on its own
 * thread, after the previous one has finished. This keeps the disk busy, limits dirty pages to two intervals (more
 * would stall a small memory cgroup), and leaves little for the final sync. Not thread-safe.
 */
final class BackgroundFlusher {
    private final DiskFile file;
    private final long boundary;
    private @Nullable FutureTask<Void> running;

    BackgroundFlusher(DiskFile file, long boundary) {
        this.file = file;
        this.boundary = boundary;
    }

    /** Returns whether a write from {@code start} to {@code end} reaches the next boundary. */
    boolean isDue(long start, long end) {
        return start / boundary != end / boundary;
    }

    /** Waits for any running flush and starts the next. A flush failure is fatal and is thrown by the next call. */
    void start() throws IOException {
        await();
        enqueue();
    }

    /** Returns at once, and flushes after any running flush. {@link #await} throws the failure of either. */
    void enqueue() {
        FutureTask<Void> previous = running;
        var flush = new FutureTask<Void>(() -> {
            join(previous);
            file.flush();
            return null;
        });
        running = flush;
        Thread.ofPlatform().name("restore-flush").daemon().start(flush);
    }

    /** Waits for any running flush. Afterwards only the caller accesses the file. */
    void await() throws IOException {
        FutureTask<Void> flush = running;
        running = null;
        join(flush);
    }

    private static void join(@Nullable FutureTask<Void> flush) throws IOException {
        if (flush == null) {
            return;
        }
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    flush.get();
                    return;
                } catch (InterruptedException _) {
                    interrupted = true;
                }
            }
        } catch (ExecutionException e) {
            throw failure(e.getCause());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static IOException failure(@Nullable Throwable cause) throws IOException {
        switch (cause) {
            case IOException e -> throw e;
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            case null, default -> throw new IllegalStateException(cause);
        }
    }
}
