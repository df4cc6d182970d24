package dev.rekindle.bbolt;

import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.DEPTH;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.KEY_ORDER;
import static dev.rekindle.bbolt.SnapshotCorruptException.Kind.PAGE_REFERENCED_TWICE;
import static dev.rekindle.bbolt.SnapshotCorruptException.corrupt;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/**
 * Iterates over the entries of one bucket in unsigned byte order. A new cursor is unpositioned: {@link #next} starts at
 * the first entry and {@link #previous} at the last, so {@code while (cursor.next())} visits everything. After passing
 * either end, it stays there until it is moved in the other direction.
 *
 * <p>A malicious tree causes a {@link SnapshotCorruptException}: depth is limited to {@link #MAX_DEPTH} pages, keys must
 * advance in the cursor's direction, and at most as many pages are entered between two keys as the file has. So neither
 * a cycle nor a page with two parents can make it hang.
 *
 * <p>Not thread-safe. The results of {@link #key} and {@link #value} stay valid after the cursor moves.
 */
public final class Cursor {
    /** Even with two children per branch, a tree of this depth would not fit in any file. */
    static final int MAX_DEPTH = 64;

    private final Bucket bucket;
    private final List<Frame> path = new ArrayList<>();
    private Position position = Position.FRESH;
    private long entered;

    Cursor(Bucket bucket) {
        this.bucket = bucket;
    }

    /** Moves to the first entry; false if the bucket is empty. */
    public boolean first() throws IOException {
        return restart(Direction.FORWARD);
    }

    /** Moves to the last entry; false if the bucket is empty. */
    public boolean last() throws IOException {
        return restart(Direction.BACKWARD);
    }

    /** Moves to the next entry. If there is none, returns false and stays after the last one. */
    public boolean next() throws IOException {
        return switch (position) {
            case FRESH, BEFORE_FIRST -> restart(Direction.FORWARD);
            case ENTRY -> step(Direction.FORWARD);
            case AFTER_LAST -> false;
        };
    }

    /** Moves to the previous entry. If there is none, returns false and stays before the first one. */
    public boolean previous() throws IOException {
        return switch (position) {
            case FRESH, AFTER_LAST -> restart(Direction.BACKWARD);
            case ENTRY -> step(Direction.BACKWARD);
            case BEFORE_FIRST -> false;
        };
    }

    /**
     * Moves to the first entry whose key is not less than {@code key}. If there is none, returns false and stays after
     * the last one.
     */
    public boolean seek(byte[] key) throws IOException {
        enter(bucket.first());
        while (top().page.type() == Page.Type.BRANCH) {
            Frame frame = top();
            int index = frame.page.search(key);
            boolean exact = index < frame.page.count()
                    && PageLayout.compareKeys(frame.page.key(index), MemorySegment.ofArray(key)) == 0;
            frame.index = exact ? index : Math.max(index - 1, 0);
            descend(frame);
        }
        top().index = top().page.search(key);
        position = Position.ENTRY;
        return top().index < top().page.count() || advance(Direction.FORWARD);
    }

    /** Returns the current key, read-only. */
    public MemorySegment key() throws IOException {
        return leaf().page.key(top().index);
    }

    /** Returns the current value, read-only. For a bucket this is its header and, if it is inline, its page image. */
    public MemorySegment value() throws IOException {
        return leaf().page.value(top().index);
    }

    /** Returns whether the current entry is a bucket. */
    public boolean isBucket() throws IOException {
        return leaf().page.isBucket(top().index);
    }

    /** Returns the current entry, which must be a bucket. */
    public Bucket bucket() throws IOException {
        if (!isBucket()) {
            throw new IllegalStateException("the entry is not a bucket");
        }
        return Bucket.at(bucket.reads(), top().page, top().index);
    }

    /** Returns the leaf of the current entry. */
    public Page page() {
        return leaf().page;
    }

    private boolean restart(Direction step) throws IOException {
        enter(bucket.first());
        top().index = step.start(top().page);
        return descendToEntry(step);
    }

    private void enter(Page root) {
        path.clear();
        path.add(new Frame(root));
        entered = 0;
    }

    private boolean step(Direction step) throws IOException {
        MemorySegment before = key();
        boolean sameLeaf = advanceInLeaf(step);
        if (!sameLeaf && !advance(step)) {
            return false;
        }
        MemorySegment after = key();
        int order = PageLayout.compareKeys(before, after);
        if (step == Direction.FORWARD ? order >= 0 : order <= 0) {
            throw corrupt(KEY_ORDER, "keys of a bucket")
                    .page(top().page.id())
                    .offset(top().page.offset() + PageLayout.element(top().index))
                    .expected(
                            "a key " + (step == Direction.FORWARD ? "after " : "before ") + PageLayout.describe(before))
                    .found(PageLayout.describe(after));
        }
        return true;
    }

    private boolean advanceInLeaf(Direction step) {
        int index = top().index + step.delta;
        if (index < 0 || index >= top().page.count()) {
            return false;
        }
        top().index = index;
        return true;
    }

    /** Moves from the current leaf to the nearest entry of the next one. */
    private boolean advance(Direction step) throws IOException {
        entered = 0;
        return climb(step) && descendToEntry(step);
    }

    /** Descends from the top of the path, whose index is set, to the nearest non-empty leaf. */
    private boolean descendToEntry(Direction step) throws IOException {
        while (true) {
            while (top().page.type() == Page.Type.BRANCH) {
                descend(top());
                top().index = step.start(top().page);
            }
            if (top().page.count() > 0) {
                position = Position.ENTRY;
                return true;
            }
            if (!climb(step)) {
                return false;
            }
        }
    }

    /** Ascends to the nearest branch with another child and selects it. Returns false at the end of the bucket. */
    private boolean climb(Direction step) {
        path.removeLast();
        while (!path.isEmpty()) {
            if (advanceInLeaf(step)) {
                return true;
            }
            path.removeLast();
        }
        position = step == Direction.FORWARD ? Position.AFTER_LAST : Position.BEFORE_FIRST;
        return false;
    }

    private void descend(Frame frame) throws IOException {
        long child = frame.page.child(frame.index);
        if (path.size() >= MAX_DEPTH) {
            throw corrupt(DEPTH, "tree of " + bucket)
                    .page(frame.page.id())
                    .expected("at most " + MAX_DEPTH + " levels")
                    .found("one more, page " + Long.toUnsignedString(child)
                            + "; the pages form a cycle or were forged");
        }
        entered++;
        if (entered > bucket.reads().meta().highWaterMark()) {
            throw corrupt(PAGE_REFERENCED_TWICE, "tree of " + bucket)
                    .page(child)
                    .expected("each page referenced once")
                    .found("more references than pages");
        }
        path.add(new Frame(bucket.reads().page(child, frame.page.id()).requireTree()));
    }

    private Frame top() {
        return path.getLast();
    }

    private Frame leaf() {
        if (position != Position.ENTRY) {
            throw new IllegalStateException("the cursor is not at an entry");
        }
        return top();
    }

    private enum Position {
        FRESH,
        BEFORE_FIRST,
        ENTRY,
        AFTER_LAST
    }

    private enum Direction {
        FORWARD(1),
        BACKWARD(-1);

        private final int delta;

        Direction(int delta) {
            this.delta = delta;
        }

        int start(Page page) {
            return this == FORWARD ? 0 : page.count() - 1;
        }
    }

    private static final class Frame {
        private final Page page;
        private int index;

        private Frame(Page page) {
            this.page = page;
        }
    }
}
