package dev.rekindle.common.stream;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Hands buffers from one reading thread to several stages, each with its own thread. A buffer is used again once every stage is done with it;
 * a reader that is ahead waits. The first failure of any stage wins: it is thrown at the reader's next call, and no stage gets further bytes.
 *
 * <p>For one reading thread: {@link #next()}, fill, {@link #submit}, and at the end {@link #finish()}. {@link #close()} ends the threads in any case.
 */
public final class Pipeline implements AutoCloseable {
    private final BlockingQueue<Chunk> free;
    private final List<StageThread> threads = new ArrayList<>();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private @Nullable Chunk filling;
    private long position;

    /**
     * Starts a thread for each stage.
     *
     * @param stages by the name of their threads
     * @param chunks how far the fastest stage can be ahead of the slowest
     * @param allocator creates the buffer of each chunk
     */
    public Pipeline(Map<String, Stage> stages, int chunks, Supplier<ByteBuffer> allocator) {
        free = new ArrayBlockingQueue<>(chunks);
        for (int i = 0; i < chunks; i++) {
            free.add(new Chunk(allocator.get(), free));
        }
        stages.forEach((name, stage) -> threads.add(new StageThread(name, stage, chunks, failure)));
        threads.forEach(StageThread::start);
    }

    /** Returns an empty buffer to fill, valid until {@link #submit}. Waits until one is free. */
    public ByteBuffer next() throws IOException, InterruptedException {
        if (filling == null) {
            filling = free.take();
            filling.data.clear();
        }
        throwFailure();
        return filling.data;
    }

    /** Hands the buffer of {@link #next()}, from its start to its position, to every stage. */
    public void submit() throws IOException, InterruptedException {
        Chunk chunk = filling;
        if (chunk == null) {
            throw new IllegalStateException("submit without next");
        }
        throwFailure();
        filling = null;
        chunk.data.flip();
        chunk.position = position;
        position = Math.addExact(position, chunk.data.remaining());
        chunk.pending.set(threads.size());
        for (StageThread thread : threads) {
            thread.put(chunk);
        }
    }

    /** Returns the bytes submitted so far. */
    public long submitted() {
        return position;
    }

    /** Waits until every stage has processed every byte. */
    public void finish() throws IOException, InterruptedException {
        for (StageThread thread : threads) {
            thread.end();
        }
        for (StageThread thread : threads) {
            thread.join();
        }
        throwFailure();
    }

    /** Stops the threads and waits for them. No stage runs after this returns. An interrupt of the caller is passed on. */
    @Override
    public void close() {
        failure.compareAndSet(null, new IllegalStateException("the pipeline was closed"));
        threads.forEach(StageThread::end);
        threads.forEach(StageThread::joinUninterruptibly);
    }

    private void throwFailure() throws IOException, InterruptedException {
        switch (failure.get()) {
            case null -> {}
            case IOException e -> throw e;
            case InterruptedException e -> throw e;
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            case Throwable e -> throw new IllegalStateException(e);
        }
    }
}
