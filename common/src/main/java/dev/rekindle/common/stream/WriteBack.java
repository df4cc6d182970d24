package dev.rekindle.common.stream;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Syncs a file in the background during the write. This shortens the final sync and keeps dirty pages from filling a
 * small memory cgroup. Only the writer's thread uses it, and waits only at the end.
 *
 * <p>Linux reports a write-back error to one sync only, so any failed sync fails the write.
 */
public final class WriteBack {
    private static final long DIRTY_BYTES = 32L << 20;

    private final FileChannel channel;
    private long dirty;
    private Optional<FutureTask<Void>> running = Optional.empty();

    public WriteBack(FileChannel channel) {
        this.channel = channel;
    }

    /** Counts written bytes and starts a sync if there are enough and none is running. */
    public void written(int bytes) throws IOException {
        dirty += bytes;
        if (dirty < DIRTY_BYTES || running.filter(sync -> !sync.isDone()).isPresent()) {
            return;
        }
        finish();
        dirty = 0;
        var sync = new FutureTask<Void>(() -> {
            channel.force(false);
            return null;
        });
        running = Optional.of(sync);
        Thread.ofPlatform().name("write-back").daemon().start(sync);
    }

    /** Waits for the running sync. Throws if any sync failed. */
    public void finish() throws IOException {
        if (running.isEmpty()) {
            return;
        }
        try {
            running.get().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClosedByInterruptException();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw new IllegalStateException("a sync failed unexpectedly", e.getCause());
        }
    }
}
