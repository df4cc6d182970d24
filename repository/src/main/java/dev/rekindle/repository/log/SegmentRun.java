package dev.rekindle.repository.log;

import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.manifest.Manifest;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Consecutive segments of one timeline. Searches read few headers, and each only once. Not thread-safe. */
public final class SegmentRun {

    /** How far the clocks of the recorder and of a backup's machine may differ. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

    /** Reads a header. */
    interface Headers {
        SegmentHeader of(SegmentId segment) throws IOException;
    }

    private final SegmentSpan segments;
    private final Headers headers;
    private final SegmentHeader first;
    private final SegmentHeader last;

    SegmentRun(SegmentSpan segments, Headers headers) throws IOException {
        this.segments = segments;
        this.headers = headers;
        this.first = headers.of(segments.first());
        this.last = headers.of(segments.last());
    }

    /** Returns all segments. */
    public SegmentSpan segments() {
        return segments;
    }

    /** Returns the first header. */
    public SegmentHeader first() {
        return first;
    }

    /** Returns the last header. */
    public SegmentHeader last() {
        return last;
    }

    /** Returns the segments from the first that passes a test, which all later ones must pass too. */
    public SegmentSpan from(Predicate<SegmentHeader> reached) throws IOException {
        long low = reached.test(last) ? 0 : segments.count();
        long high = reached.test(first) ? 0 : segments.count() - 1;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (reached.test(headers.of(segments.get(middle)))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return segments.slice(low, segments.count());
    }

    /** Returns the segments that a replay onto a base can need. A quiet etcd keeps one revision for ever, so time counts too. */
    public SegmentSpan after(CatalogueEntry base) throws IOException {
        return from(header ->
                header.lastRevision() > LogIndex.revision(base) || !header.end().isBefore(base.time()));
    }

    /** Returns the first mark that passes a test, which all later ones must pass too. */
    Optional<TimeMark> firstMark(Predicate<TimeMark> reached) throws IOException {
        return marksAround(reached).stream().filter(reached).findFirst();
    }

    /** Returns the mark before {@link #firstMark}, or the very first one. */
    TimeMark markBefore(Predicate<TimeMark> reached) throws IOException {
        List<TimeMark> marks = marksAround(reached);
        return marks.reversed().stream().filter(reached.negate()).findFirst().orElse(marks.getFirst());
    }

    /** One header has both neighbours, because it repeats the last mark before it. */
    private List<TimeMark> marksAround(Predicate<TimeMark> reached) throws IOException {
        SegmentSpan rest = from(header -> reached.test(header.marks().getLast()));
        return (rest.isEmpty() ? last : headers.of(rest.first())).marks();
    }

    /** Returns whether a backup has this cluster's ID, and a revision and time within these segments. */
    boolean spans(Manifest backup) {
        long revision = backup.snapshot().bootRevision();
        return Long.parseUnsignedLong(backup.source().clusterId(), 16) == Long.parseUnsignedLong(first.clusterId(), 16)
                && revision >= first.afterRevision()
                && revision <= last.lastRevision()
                && (revision == last.lastRevision() || distance(backup).compareTo(CLOCK_TOLERANCE) <= 0)
                && backup.time().finished().isAfter(first.start().minus(CLOCK_TOLERANCE));
    }

    /** Returns how long before or after these segments a backup was taken, or zero. */
    Duration distance(Manifest backup) {
        return Collections.max(List.of(
                Duration.ZERO,
                Duration.between(backup.time().finished(), first.start()),
                Duration.between(last.end(), backup.time().started())));
    }
}
