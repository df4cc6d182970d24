package dev.rekindle.repository.log;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a change log and its backups can restore. Times are whole seconds, and both ends of a range can be restored.
 *
 * @param ranges oldest first
 * @param gaps the periods between the ranges, and recorded periods before or after them; oldest first
 * @param bytes the size of all segments
 * @param uncheckedBefore the segments for earlier times were not all listed, so they may have holes, and count and size are estimates
 */
public record RestoreWindow(
        List<Range> ranges, List<Gap> gaps, long segments, long bytes, Optional<Instant> uncheckedBefore) {

    /** The window of no log. */
    public static final RestoreWindow EMPTY = new RestoreWindow(List.of(), List.of(), 0, 0, Optional.empty());

    /** An unbroken part of a timeline that starts with a backup. */
    public record Range(String timeline, Instant from, Instant to, long firstRevision, long lastRevision) {}

    /** A period that cannot be restored. */
    public record Gap(Instant from, Instant to, String cause) {}

    public RestoreWindow {
        ranges = List.copyOf(ranges);
        gaps = List.copyOf(gaps);
    }

    /** Returns the newest range. */
    public Optional<Range> last() {
        return ranges.isEmpty() ? Optional.empty() : Optional.of(ranges.getLast());
    }

    /** Returns the first time of a range whose segments are known to be there, if it has one. */
    public Optional<Instant> checkedFrom(Range range) {
        return Optional.of(uncheckedBefore.filter(range.from()::isBefore).orElse(range.from()))
                .filter(from -> !from.isAfter(range.to()));
    }

    /** Returns the first time that is known to be restorable. */
    public Optional<Instant> firstChecked() {
        return ranges.stream().flatMap(range -> checkedFrom(range).stream()).findFirst();
    }

    /** Counts one more segment, without another listing. */
    public RestoreWindow withStored(long size) {
        return new RestoreWindow(ranges, gaps, segments + 1, bytes + size, uncheckedBefore);
    }

    /** Extends the newest range by the segment that follows it. */
    public RestoreWindow extendedBy(SegmentHeader added) {
        var longer = new ArrayList<>(ranges);
        Range range = longer.removeLast();
        longer.add(new Range(
                range.timeline(),
                range.from(),
                added.end().isAfter(range.to()) ? roundUp(added.end()) : range.to(),
                range.firstRevision(),
                added.lastRevision()));
        return new RestoreWindow(longer, gaps, segments, bytes, uncheckedBefore);
    }

    /** Returns the first whole second at or after a mark's time, which selects that mark. */
    public static Instant roundUp(Instant time) {
        return time.minusNanos(1).truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    }
}
