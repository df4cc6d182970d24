package dev.rekindle.repository.log;

import dev.rekindle.objectstore.ObjectStoreException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Reads segments in order, and fetches the following ones meanwhile, within a limit of memory. Not thread-safe. */
public final class SegmentReader implements AutoCloseable {

    private static final int MAX_AHEAD = 16;
    private static final long MAX_AHEAD_BYTES = 24 << 20;

    /** Finds the segment at a position. */
    interface Lookup {
        ListedSegment at(long position) throws IOException;
    }

    private record Fetch(Future<SegmentFile> file, long bytes) {}

    private final ChangeLog log;
    private final long count;
    private final Lookup lookup;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final ArrayDeque<Fetch> ahead = new ArrayDeque<>();
    private Optional<StoredSegment> previous = Optional.empty();
    private long aheadBytes;
    private long position;

    SegmentReader(ChangeLog log, long count, Lookup lookup) {
        this.log = log;
        this.count = count;
        this.lookup = lookup;
    }

    /** Returns whether a segment is left. */
    public boolean hasNext() {
        return position < count;
    }

    /** Returns the next segment with its changes. After a failure, the chain starts again at the following one. */
    public Segment next() throws IOException {
        return nextFile().decode(log.keys());
    }

    /** Returns the next segment, checked but not decoded. */
    SegmentFile nextFile() throws IOException {
        while (position + ahead.size() < count && ahead.size() < MAX_AHEAD && aheadBytes < MAX_AHEAD_BYTES) {
            ahead.add(fetch(position + ahead.size()));
            aheadBytes += ahead.getLast().bytes();
        }
        position++;
        aheadBytes -= ahead.element().bytes();
        Optional<StoredSegment> before = previous;
        previous = Optional.empty();
        SegmentFile file = await(ahead.remove().file());
        if (before.isPresent()) {
            file.stored().requireAfter(before.get());
        }
        previous = Optional.of(file.stored());
        return file;
    }

    /** A failure waits for its turn, since the caller may not need that segment. */
    private Fetch fetch(long at) {
        try {
            ListedSegment segment = lookup.at(at);
            return new Fetch(
                    threads.submit(() -> log.file(segment)), segment.object().size());
        } catch (IOException e) {
            return new Fetch(CompletableFuture.failedFuture(e), e instanceof LogException ? 0 : MAX_AHEAD_BYTES);
        }
    }

    private static SegmentFile await(Future<SegmentFile> fetched) throws IOException {
        try {
            return fetched.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ObjectStoreException(
                    ObjectStoreException.Kind.INTERRUPTED, "interrupted while reading the change log", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw new IllegalStateException("a segment could not be read", e);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
