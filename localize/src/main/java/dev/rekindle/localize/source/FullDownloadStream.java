package dev.rekindle.localize.source;

import dev.rekindle.localize.failure.RestoreException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Reads an object from a server that ignores ranges, with one full GET at a time. A retry starts at the first byte and
 * skips what was already delivered. The ETag, if any, ensures that the bytes are the same.
 */
final class FullDownloadStream implements SnapshotStream {
    private static final int BUFFERS = 4;

    private final HttpObject object;
    private final ObjectHead head;
    private final DownloadRetry retry;
    private final BlockingQueue<ByteBuffer> free = new ArrayBlockingQueue<>(BUFFERS);
    // Has one extra slot for the empty element that signals the end or a failure.
    private final BlockingQueue<Optional<ByteBuffer>> filled = new ArrayBlockingQueue<>(BUFFERS + 1);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final Thread reader;
    private @Nullable ByteBuffer current;
    private boolean ended;

    private FullDownloadStream(HttpObject object, ObjectHead head, HttpLimits limits, DownloadRetry retry) {
        this.object = object;
        this.head = head;
        this.retry = retry;
        for (int i = 0; i < BUFFERS; i++) {
            free.add(ByteBuffer.allocateDirect(limits.rangeBytes()));
        }
        this.reader = Thread.ofPlatform().name("restore-whole").daemon().unstarted(this::fetch);
    }

    static FullDownloadStream open(HttpObject object, ObjectHead head, HttpLimits limits, DownloadRetry retry) {
        FullDownloadStream stream = new FullDownloadStream(object, head, limits, retry);
        stream.reader.start();
        return stream;
    }

    private void fetch() {
        try {
            Delivery delivery = new Delivery();
            int failures = 0;
            while (true) {
                long before = delivery.delivered;
                try {
                    delivery.restart();
                    object.whole(Optional.of(head), delivery);
                    delivery.finish();
                    return;
                } catch (TransientDownloadException e) {
                    if (delivery.delivered > before) {
                        retry.succeeded();
                        failures = 0;
                    }
                    retry.backOff(failures++, e);
                }
            }
        } catch (RestoreException | InterruptedException | RuntimeException | Error e) {
            failure.compareAndSet(null, e);
        }
        filled.offer(Optional.empty());
    }

    /** Cuts the body into buffers, and skips what an earlier GET has delivered. */
    private final class Delivery implements ByteSink {
        private long delivered;
        private long skip;
        private @Nullable ByteBuffer filling;

        void restart() {
            skip = delivered;
        }

        @Override
        public void accept(ByteBuffer bytes) throws TransientDownloadException, InterruptedException {
            int skipped = (int) Math.min(skip, bytes.remaining());
            bytes.position(bytes.position() + skipped);
            skip -= skipped;
            if (head.size().isPresent() && bytes.remaining() > head.size().getAsLong() - delivered) {
                throw new TransientDownloadException("received more bytes than announced");
            }
            while (bytes.hasRemaining()) {
                ByteBuffer target = filling == null ? free.take().clear() : filling;
                filling = target;
                int count = Math.min(bytes.remaining(), target.remaining());
                target.put(bytes.slice(bytes.position(), count));
                bytes.position(bytes.position() + count);
                delivered += count;
                if (!target.hasRemaining()) {
                    enqueue(target);
                }
            }
        }

        private void enqueue(ByteBuffer target) throws InterruptedException {
            filling = null;
            filled.put(Optional.of(target.flip()));
        }

        void finish() throws TransientDownloadException, InterruptedException {
            if (skip > 0 || (head.size().isPresent() && delivered != head.size().getAsLong())) {
                throw new TransientDownloadException("the response ended early");
            }
            if (filling != null) {
                enqueue(filling);
            }
            filled.put(Optional.empty());
        }
    }

    @Override
    public OptionalLong size() {
        return head.size();
    }

    @Override
    public int read(ByteBuffer target) throws RestoreException, InterruptedException {
        if (current == null && !ended) {
            current = filled.take().orElse(null);
            ended = current == null;
        }
        ByteBuffer source = current;
        if (source == null) {
            throwFailure();
            return -1;
        }
        int count = Math.min(source.remaining(), target.remaining());
        target.put(source.slice(source.position(), count));
        source.position(source.position() + count);
        if (!source.hasRemaining()) {
            current = null;
            free.add(source);
        }
        return count;
    }

    private void throwFailure() throws RestoreException, InterruptedException {
        switch (failure.get()) {
            case null -> {}
            case RestoreException e -> throw e;
            case InterruptedException e -> throw e;
            case Throwable e -> throw new IllegalStateException("the reader failed", e);
        }
    }

    @Override
    public void close() {
        failure.compareAndSet(null, new InterruptedException("the download was closed"));
        reader.interrupt();
    }
}
