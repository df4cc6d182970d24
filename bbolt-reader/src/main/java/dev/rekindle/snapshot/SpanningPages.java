package dev.rekindle.snapshot;

import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.LIMIT;

import dev.rekindle.bbolt.SnapshotCorruptException;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks the pages, live or stale, whose overflow is still arriving. They may overlap, but rarely more than two at a
 * time: bbolt frees a page with all its overflow and allocates from the start of a free run, so overlaps occur only if
 * the database was written during the snapshot. Beyond a limit that only a forged file reaches, the oldest are dropped.
 * A page inside another was written later, so the outermost is the least likely to be live. Not thread-safe.
 */
final class SpanningPages {
    private static final int MAX_OPEN = 64;
    private static final long MAX_MEMORY = 16L << 20;

    private final List<Open> open = new ArrayList<>();
    private long memory;
    private byte[] reused = new byte[0];

    /** A page and its handle in the {@link PageIndex}. */
    private record Open(SpanningPage page, long handle) {}

    /** Receives the result for each page. */
    interface Outcome {
        /** Reports that a page is complete. */
        void ended(SpanningPage page, long handle) throws SnapshotCorruptException;

        /** Reports that a page is damaged or was dropped. */
        void damaged(long page, long handle, SnapshotCorruptException damage) throws SnapshotCorruptException;
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    /**
     * Returns at least {@code size} bytes for the page that is added next. Pages that do not overlap share one array,
     * because a snapshot with large values would otherwise allocate its own size in garbage.
     */
    byte[] buffer(int size) {
        if (!open.isEmpty()) {
            return new byte[size];
        }
        if (reused.length < size) {
            reused = new byte[size];
        }
        return reused;
    }

    /** Starts tracking a page that has not consumed any bytes yet. */
    void add(SpanningPage page, long handle, PageImage start, Outcome outcome) throws SnapshotCorruptException {
        open.add(new Open(page, handle));
        memory += page.memory();
        while (open.size() > MAX_OPEN || memory > MAX_MEMORY) {
            Open oldest = open.getFirst();
            remove(0);
            outcome.damaged(
                    oldest.page.page(),
                    oldest.handle,
                    start.damage(LIMIT, "headers of pages with overflow", 0)
                            .expected("at most " + MAX_OPEN + " that overlap one another, and " + MAX_MEMORY
                                    + " bytes of small ones")
                            .found("more, the first of them at page " + oldest.page.page()));
        }
    }

    /** Passes the next file page to every tracked page that covers it. */
    void accept(PageImage next, Outcome outcome) throws SnapshotCorruptException {
        for (int i = 0; i < open.size(); ) {
            Open each = open.get(i);
            boolean done = each.page.page() + each.page.overflow() == next.page();
            try {
                each.page.accept(next.bytes(), next.from(), (int) next.size());
                if (done) {
                    outcome.ended(each.page, each.handle);
                }
            } catch (SnapshotCorruptException damage) {
                outcome.damaged(each.page.page(), each.handle, damage);
                done = true;
            }
            if (done) {
                remove(i);
            } else {
                i++;
            }
        }
    }

    private void remove(int index) {
        memory -= open.remove(index).page.memory();
    }
}
