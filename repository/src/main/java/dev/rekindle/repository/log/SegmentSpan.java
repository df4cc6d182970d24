package dev.rekindle.repository.log;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Consecutive segments of one timeline, by their numbers alone. It may be empty. */
public record SegmentSpan(SegmentId first, long count) {
    /** Returns the segments from one to another of its timeline. */
    public static SegmentSpan between(SegmentId first, SegmentId last) {
        return new SegmentSpan(first, last.sequence() - first.sequence() + 1);
    }

    /** Sorts spans, and joins those that touch or overlap. */
    static List<SegmentSpan> join(Collection<SegmentSpan> spans) {
        var joined = new ArrayList<SegmentSpan>();
        spans.stream().sorted(Comparator.comparing(SegmentSpan::first)).forEach(span -> append(joined, span));
        return joined;
    }

    /** Adds a span that starts at or after the last one's start, and joins the two if it can. */
    static void append(List<SegmentSpan> joined, SegmentSpan span) {
        if (joined.isEmpty() || joined.getLast().last().next().compareTo(span.first) < 0) {
            joined.add(span);
        } else if (joined.getLast().last().compareTo(span.last()) < 0) {
            joined.add(between(joined.removeLast().first, span.last()));
        }
    }

    /** Counts the segments of several spans. */
    public static long count(Collection<SegmentSpan> spans) {
        return spans.stream().mapToLong(SegmentSpan::count).sum();
    }

    /** Returns a segment, counted from 0. */
    public SegmentId get(long position) {
        return new SegmentId(first.timeline(), first.sequence() + position);
    }

    public SegmentId last() {
        return get(count - 1);
    }

    public boolean isEmpty() {
        return count == 0;
    }

    boolean contains(SegmentId id) {
        return first.compareTo(id) <= 0 && id.compareTo(last()) <= 0;
    }

    /** Returns the positions from {@code start} to before {@code end}. */
    public SegmentSpan slice(long start, long end) {
        return new SegmentSpan(get(start), end - start);
    }

    /** Returns the part before a segment of any timeline. */
    SegmentSpan before(SegmentId id) {
        return slice(0, countBefore(id));
    }

    /** Returns the part that starts at or after a segment of any timeline. */
    SegmentSpan from(SegmentId id) {
        return slice(countBefore(id), count);
    }

    private long countBefore(SegmentId id) {
        if (contains(id)) {
            return id.sequence() - first.sequence();
        }
        return id.compareTo(first) < 0 ? 0 : count;
    }
}
