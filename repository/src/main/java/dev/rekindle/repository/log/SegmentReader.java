package dev.rekindle.repository.log;

import dev.rekindle.objectstore.ObjectStoreException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Reads segments in order, and fetches the following ones meanwhile, within a limit of memory. Not thread-safe. */
public final class SegmentReader implements AutoCloseable {

    private static final int MAX_AHEAD = 16;
    private static final long MAX_AHEAD_BYTES = 24 << 20;

    private final ChangeLog log;
    private final List<ListedSegment> segments;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final ArrayDeque<Future<SegmentFile>> ahead = new ArrayDeque<>();
    private Optional<StoredSegment> previous = Optional.empty();
    private long aheadBytes;
    private int position;

    SegmentReader(ChangeLog log, List<ListedSegment> segments) {
        this.log = log;
        this.segments = segments;
    }

    /** Returns whether a segment is left. */
    public boolean hasNext() {
        return position < segments.size();
    }

    /** Returns the next segment with its changes. After a failure, the chain starts again at the following one. */
    public Segment next() throws IOException {
        return nextFile().decode(log.keys());
    }

    /** Returns the next segment, checked but not decoded. */
    SegmentFile nextFile() throws IOException {
        while (position + ahead.size() < segments.size() && ahead.size() < MAX_AHEAD && aheadBytes < MAX_AHEAD_BYTES) {
            ListedSegment segment = segments.get(position + ahead.size());
            aheadBytes += segment.object().size();
            ahead.add(threads.submit(() -> log.file(segment)));
        }
        aheadBytes -= segments.get(position++).object().size();
        Optional<StoredSegment> before = previous;
        previous = Optional.empty();
        SegmentFile file = await(ahead.remove());
        if (before.isPresent()) {
            file.stored().requireAfter(before.get());
        }
        previous = Optional.of(file.stored());
        return file;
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
