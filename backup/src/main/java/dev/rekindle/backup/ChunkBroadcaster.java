package dev.rekindle.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;

/**
 * Sends every chunk to every branch in order, with one thread per branch. A fixed pool of chunks bounds memory, so a
 * slow branch blocks the sender. Only the sender's thread may call it.
 *
 * <p>The first failure of any branch is thrown from the sender's next call; the other branches then stop consuming.
 */
public final class ChunkBroadcaster implements AutoCloseable {
    static final int CHUNK_BYTES = 256 << 10;
    private static final int CHUNKS = 16;

    /** Processes the chunks of one branch, which has its own view of each buffer. */
    public interface Consumer {
        /** Consumes all remaining bytes. An exception stops all branches. */
        void accept(ByteBuffer chunk) throws IOException;
    }

    /** Supplies the bytes. */
    @FunctionalInterface
    public interface Source {
        /** Blocks until bytes are available and returns how many were read, or -1 at the end. */
        int read(ByteBuffer target) throws IOException;
    }

    /** A consumer and the name of its thread. */
    public record Branch(String name, Consumer consumer) {}

    /** A reference-counted buffer. The last branch returns it to the pool. */
    private record Shared(ByteBuffer buffer, AtomicInteger users) {}

    private final ArrayBlockingQueue<ByteBuffer> free = new ArrayBlockingQueue<>(CHUNKS);
    private final List<Worker> workers = new ArrayList<>();
    private final AtomicReference<Optional<Throwable>> failure = new AtomicReference<>(Optional.empty());

    /** Starts a thread for each branch. */
    public ChunkBroadcaster(List<Branch> branches) {
        for (int i = 0; i < CHUNKS; i++) {
            free.add(ByteBuffer.allocate(CHUNK_BYTES));
        }
        for (Branch branch : branches) {
            workers.add(new Worker(branch));
        }
        workers.forEach(worker -> worker.thread.start());
    }

    /**
     * Sends the whole source and waits until every branch has consumed it.
     *
     * @param progress receives the total bytes sent, on the calling thread
     */
    public void sendAll(Source source, LongConsumer progress) throws IOException {
        long sent = 0;
        while (true) {
            ByteBuffer chunk = next();
            int end = 0;
            while (end >= 0 && chunk.hasRemaining()) {
                end = source.read(chunk);
            }
            chunk.flip();
            if (!chunk.hasRemaining()) {
                finish();
                return;
            }
            sent += chunk.remaining();
            send(chunk);
            progress.accept(sent);
        }
    }

    /** Waits for a free chunk. */
    private ByteBuffer next() throws IOException {
        rethrow();
        try {
            return free.take();
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Passes ownership of a flipped chunk to the branches. */
    private void send(ByteBuffer chunk) throws IOException {
        rethrow();
        var shared = new Shared(chunk, new AtomicInteger(workers.size()));
        workers.forEach(worker -> worker.queue.add(Optional.of(shared)));
    }

    /** Waits until every branch has consumed every chunk. */
    private void finish() throws IOException {
        workers.forEach(worker -> worker.queue.add(Optional.empty()));
        for (Worker worker : workers) {
            try {
                worker.thread.join();
            } catch (InterruptedException e) {
                throw interrupted(e);
            }
        }
        rethrow();
    }

    /** Stops the branches and waits for them, so that no consumer runs afterwards. */
    @Override
    public void close() {
        failure.compareAndSet(Optional.empty(), Optional.of(new IllegalStateException("closed before the end")));
        boolean interrupted = Thread.interrupted();
        for (Worker worker : workers) {
            worker.queue.add(Optional.empty());
            if (interrupted) {
                worker.thread.interrupt();
            }
        }
        for (Worker worker : workers) {
            while (worker.thread.isAlive()) {
                try {
                    worker.thread.join();
                } catch (InterruptedException e) {
                    interrupted = true;
                    worker.thread.interrupt();
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void rethrow() throws IOException {
        Optional<Throwable> failed = failure.get();
        if (failed.isPresent()) {
            switch (failed.get()) {
                case IOException e -> throw e;
                case RuntimeException e -> throw e;
                case Error e -> throw e;
                case Throwable e -> throw new IllegalStateException(e);
            }
        }
    }

    private static BackupException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new BackupException(BackupException.Reason.CANCELLED, "interrupted; nothing was stored", e);
    }

    private final class Worker implements Runnable {
        private final LinkedBlockingQueue<Optional<Shared>> queue = new LinkedBlockingQueue<>();
        private final Consumer consumer;
        private final Thread thread;

        Worker(Branch branch) {
            this.consumer = branch.consumer();
            this.thread = Thread.ofPlatform().name(branch.name()).daemon().unstarted(this);
        }

        @Override
        public void run() {
            try {
                for (Optional<Shared> next = queue.take(); next.isPresent(); next = queue.take()) {
                    consume(next.get());
                }
            } catch (InterruptedException e) {
                failure.compareAndSet(Optional.empty(), Optional.of(interrupted(e)));
            }
        }

        private void consume(Shared shared) {
            if (failure.get().isEmpty()) {
                try {
                    consumer.accept(shared.buffer().duplicate());
                } catch (IOException | RuntimeException | Error e) {
                    failure.compareAndSet(Optional.empty(), Optional.of(e));
                }
            }
            if (shared.users().decrementAndGet() == 0) {
                shared.buffer().clear();
                free.add(shared.buffer());
            }
        }
    }
}
