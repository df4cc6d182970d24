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
 */
public record RestoreWindow(List<Range> ranges, List<Gap> gaps, long segments, long bytes) {

    /** The window of no log. */
    public static final RestoreWindow EMPTY = new RestoreWindow(List.of(), List.of(), 0, 0);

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

    /** Returns the window after one more segment was stored, without another listing. */
    public RestoreWindow with(SegmentHeader added, long size) {
        var longer = new ArrayList<>(ranges);
        longer.replaceAll(range -> range.timeline().equals(added.id().timeline())
                        && range.lastRevision() == added.afterRevision()
                        && range.equals(ranges.getLast())
                ? new Range(
                        range.timeline(),
                        range.from(),
                        added.end().isAfter(range.to()) ? roundUp(added.end()) : range.to(),
                        range.firstRevision(),
                        added.lastRevision())
                : range);
        return new RestoreWindow(longer, gaps, segments + 1, bytes + size);
    }

    /** Returns the first whole second at or after a mark's time, which selects that mark. */
    public static Instant roundUp(Instant time) {
        return time.minusNanos(1).truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    }
}
