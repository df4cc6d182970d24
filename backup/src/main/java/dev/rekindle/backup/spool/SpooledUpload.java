package dev.rekindle.backup.spool;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * An upload that does not block on a slow store. A background thread sends from a few memory buffers. If the store
 * stays below the minimum rate for the grace period, further bytes pass through a file. If the disk is full, the writer
 * waits for the store instead of failing.
 */
public final class SpooledUpload implements Upload {
    private static final int BUFFERS = 16;
    private static final int BUFFER_BYTES = 256 << 10;
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(200);

    private final Upload store;
    private final Spool spool;
    private final Progress progress;
    private final SlowStoreDetector detector;
    private final BlockingQueue<ByteBuffer> free = new ArrayBlockingQueue<>(BUFFERS);
    private final BlockingQueue<Piece> pieces = new LinkedBlockingQueue<>();
    private final AtomicReference<Optional<Exception>> failure = new AtomicReference<>(Optional.empty());
    private final Thread sender;
    private boolean fileFailed;
    private volatile Optional<SpoolFile> file = Optional.empty();
    private final AtomicLong sent = new AtomicLong();
    private long accepted;

    /** Receives upload progress on the thread that waits in {@link #complete()}. */
    @FunctionalInterface
    public interface Progress {
        /** Reports the bytes written to the store and the total. */
        void sent(long bytes, long total);
    }

    /** An item in the sender's queue. */
    private sealed interface Piece {
        record InMemory(ByteBuffer bytes) implements Piece {}

        record OnDisk(SpoolFile file, int length) implements Piece {}

        /** Signals that all earlier items were sent. */
        record Mark(CountDownLatch reached) implements Piece {}

        record End() implements Piece {}
    }

    /** Wraps an upload and takes ownership of it. */
    public SpooledUpload(Upload store, Spool spool, Progress progress) {
        this.store = store;
        this.spool = spool;
        this.progress = progress;
        this.detector = new SlowStoreDetector(GRACE_NANOS, spool.floor());
        for (int i = 0; i < BUFFERS; i++) {
            free.add(ByteBuffer.allocate(BUFFER_BYTES));
        }
        this.sender = Thread.ofPlatform().name("backup-spool").daemon().start(this::send);
    }

    /** Returns the bytes spooled so far; zero while the store keeps up. Thread-safe. */
    public long spooled() {
        return file.map(SpoolFile::written).orElse(0L);
    }

    @Override
    public ObjectKey key() {
        return store.key();
    }

    @Override
    public void write(ByteBuffer bytes) throws ObjectStoreException {
        try {
            while (bytes.hasRemaining()) {
                rethrow();
                ByteBuffer piece = next(bytes);
                if (file.isPresent()) {
                    toDisk(file.get(), piece);
                } else {
                    toMemory(piece);
                }
            }
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static ByteBuffer next(ByteBuffer bytes) {
        int length = Math.min(bytes.remaining(), BUFFER_BYTES);
        ByteBuffer piece = bytes.slice(bytes.position(), length);
        bytes.position(bytes.position() + length);
        return piece;
    }

    private void toMemory(ByteBuffer piece) throws InterruptedException, ObjectStoreException {
        Optional<ByteBuffer> buffer = freeBuffer(piece.remaining());
        if (buffer.isEmpty() && startSpooling()) {
            toDisk(file.orElseThrow(), piece);
            return;
        }
        ByteBuffer target = buffer.isPresent() ? buffer.get() : free.take();
        accepted += piece.remaining();
        pieces.add(new Piece.InMemory(target.clear().put(piece).flip()));
    }

    /** Waits for a free buffer. Returns empty if the store is slow and spooling is possible. */
    private Optional<ByteBuffer> freeBuffer(int bytes) throws InterruptedException {
        if (fileFailed) {
            return Optional.of(free.take());
        }
        long before = System.nanoTime();
        ByteBuffer buffer = free.poll(detector.left(), TimeUnit.NANOSECONDS);
        detector.waited(System.nanoTime() - before, buffer == null ? 0 : bytes);
        return Optional.ofNullable(buffer);
    }

    /** Starts spooling. Returns false if the file cannot be created. */
    private boolean startSpooling() {
        try {
            file = Optional.of(SpoolFile.in(spool.directory()));
            return true;
        } catch (IOException e) {
            fileFailed = true;
            return false;
        }
    }

    private void toDisk(SpoolFile spooled, ByteBuffer piece) throws InterruptedException, ObjectStoreException {
        int length = piece.remaining();
        try {
            spooled.append(piece);
        } catch (IOException full) {
            fileFailed = true;
            drain();
            closeFile();
            toMemory(piece);
            return;
        }
        accepted += length;
        pieces.add(new Piece.OnDisk(spooled, length));
    }

    /** Waits until all queued bytes are written to the store. */
    private void drain() throws InterruptedException, ObjectStoreException {
        var reached = new CountDownLatch(1);
        pieces.add(new Piece.Mark(reached));
        reached.await();
        rethrow();
    }

    @Override
    public Optional<Path> staged() {
        if (store.staged().isEmpty()) {
            return Optional.empty();
        }
        try {
            drain();
            return store.staged();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ObjectStoreException e) {
            // complete() throws it again.
            return Optional.empty();
        }
    }

    @Override
    public StoredObject complete() throws ObjectStoreException {
        pieces.add(new Piece.End());
        try {
            while (!sender.join(PROGRESS_INTERVAL)) {
                progress.sent(sent.get(), accepted);
            }
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
        rethrow();
        closeFile();
        return store.complete();
    }

    @Override
    public void abort() throws ObjectStoreException {
        stop();
        store.abort();
    }

    @Override
    public void close() throws ObjectStoreException {
        stop();
        store.close();
    }

    /** Stops the sender thread and closes the file. */
    private void stop() {
        failure.compareAndSet(Optional.empty(), Optional.of(new IllegalStateException("the upload was closed")));
        pieces.add(new Piece.End());
        boolean interrupted = false;
        while (sender.isAlive()) {
            sender.interrupt();
            try {
                sender.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        closeFile();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void closeFile() {
        try {
            if (file.isPresent()) {
                file.get().close();
            }
        } catch (IOException nothingToLose) {
            // The file is unlinked and its content is no longer needed.
        }
        file = Optional.empty();
    }

    private void send() {
        ByteBuffer fromDisk = ByteBuffer.allocate(BUFFER_BYTES);
        boolean more = true;
        while (more) {
            try {
                switch (pieces.take()) {
                    case Piece.InMemory(ByteBuffer bytes) -> {
                        writeToStore(bytes);
                        free.add(bytes);
                    }
                    case Piece.OnDisk(SpoolFile spooled, int length) -> {
                        if (failure.get().isEmpty()) {
                            spooled.read(fromDisk.clear().limit(length));
                            writeToStore(fromDisk.flip());
                        }
                    }
                    case Piece.Mark(CountDownLatch reached) -> reached.countDown();
                    case Piece.End _ -> more = false;
                }
            } catch (IOException | RuntimeException | InterruptedException e) {
                failure.compareAndSet(Optional.empty(), Optional.of(e));
            }
        }
    }

    /** Writes to the store. Discards the bytes after a failure, so that the writer never blocks forever. */
    private void writeToStore(ByteBuffer bytes) {
        if (failure.get().isPresent()) {
            return;
        }
        int length = bytes.remaining();
        try {
            store.write(bytes);
            sent.addAndGet(length);
        } catch (ObjectStoreException | RuntimeException e) {
            failure.compareAndSet(Optional.empty(), Optional.of(e));
        }
    }

    private void rethrow() throws ObjectStoreException {
        Optional<Exception> failed = failure.get();
        if (failed.isPresent()) {
            switch (failed.get()) {
                case ObjectStoreException e -> throw e;
                case InterruptedException e -> throw interrupted(e);
                case RuntimeException e -> throw e;
                case Exception e ->
                    throw new ObjectStoreException(
                            Kind.UNAVAILABLE,
                            "the spool file in " + spool.directory() + " could not be read: " + e.getMessage()
                                    + "; check that disk, or back up without a spool",
                            e);
            }
        }
    }

    private static ObjectStoreException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new ObjectStoreException(Kind.INTERRUPTED, "the upload was interrupted; nothing was stored", e);
    }
}
