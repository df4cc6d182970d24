package dev.rekindle.common.stream;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One stage and its thread. After a failure in any stage it keeps releasing chunks without processing them. */
final class StageThread {
    private final Stage stage;
    private final BlockingQueue<Optional<Chunk>> queue;
    private final AtomicReference<@Nullable Throwable> failure;
    private final Thread thread;

    StageThread(String name, Stage stage, int chunks, AtomicReference<@Nullable Throwable> failure) {
        this.stage = stage;
        // Room for every chunk and two end signals (from finish and close), so that adding never blocks.
        this.queue = new ArrayBlockingQueue<>(chunks + 2);
        this.failure = failure;
        this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    void put(Chunk chunk) {
        queue.add(Optional.of(chunk));
    }

    /** Signals the end of the input. May be called twice. */
    void end() {
        queue.offer(Optional.empty());
    }

    void join() throws InterruptedException {
        thread.join();
    }

    /** Waits for the thread, which ends once its stage returns. Preserves the caller's interrupt status. */
    void joinUninterruptibly() {
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException _) {
                interrupted = true;
                // The stage may be waiting for a store.
                thread.interrupt();
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            for (Optional<Chunk> next = queue.take(); next.isPresent(); next = queue.take()) {
                Chunk chunk = next.get();
                handle(chunk);
                chunk.release();
            }
        } catch (InterruptedException e) {
            failure.compareAndSet(null, e);
        }
    }

    private void handle(Chunk chunk) {
        if (failure.get() != null) {
            return;
        }
        try {
            stage.accept(chunk.data.duplicate(), chunk.position);
        } catch (IOException | RuntimeException | Error e) {
            failure.compareAndSet(null, e);
        }
    }
}
