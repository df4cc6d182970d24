package dev.rekindle.repository.select;

import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.select.RefusalException.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains why no change log has a point. */
record MissingPoint(Inventory inventory) {
    /** The recorder of a quiet etcd stores the time every five minutes. */
    private static final Duration QUIET_PERIOD = Duration.ofMinutes(6);

    RefusalException refuse(Instant time, List<Candidate> nearest) {
        List<RestoreWindow.Range> ranges = ranges(inventory.candidates()).toList();
        if (ranges.isEmpty()) {
            return new RefusalException(Kind.NOT_RECORDED, noChanges(), nearest);
        }
        Optional<Instant> earlier = ranges.stream()
                .map(RestoreWindow.Range::to)
                .filter(time::isAfter)
                .max(Comparator.naturalOrder());
        Optional<Instant> later = ranges.stream()
                .map(RestoreWindow.Range::from)
                .filter(time::isBefore)
                .min(Comparator.naturalOrder());
        Optional<String> gap = inventory.logs().stream()
                .flatMap(log -> log.gaps().stream())
                .filter(each -> !time.isBefore(each.from())
                        && (later.isEmpty() ? !each.from().isBefore(earlier.orElse(time)) : !time.isAfter(each.to())))
                .findFirst()
                .map(each -> "in a gap: " + each.cause());
        if (gap.isEmpty() && later.isEmpty()) {
            Instant end = earlier.orElseThrow();
            return new RefusalException(
                    Kind.AFTER_THE_END,
                    time + " is after the last recorded time, " + end
                            + (time.isBefore(end.plus(QUIET_PERIOD))
                                    ? ": the recorder has stopped, or etcd is quiet and its log is extended only every few minutes"
                                    : ""),
                    nearest);
        }
        return new RefusalException(
                Kind.NOT_RECORDED,
                time + " is " + gap.orElse(earlier.isEmpty() ? "before the first recorded time" : "in a gap")
                        + " (the nearest recorded time is "
                        + Stream.concat(earlier.stream(), later.stream())
                                .map(Instant::toString)
                                .collect(Collectors.joining(" or "))
                        + ")",
                nearest);
    }

    String noChanges() {
        return inventory.logs().stream()
                .flatMap(log -> log.gaps().stream())
                .findFirst()
                .map(gap -> "no change in " + inventory.location() + " can be restored: " + gap.cause())
                .orElse(inventory.location() + " has no change log of a continuous backup");
    }

    private static Stream<RestoreWindow.Range> ranges(List<Candidate> some) {
        return some.stream().flatMap(each -> each.range().stream()).distinct();
    }

    static String describeRanges(List<Candidate> some) {
        return ranges(some)
                .limit(Selection.MAX_NAMED)
                .map(range ->
                        range.firstRevision() + " to " + range.lastRevision() + " in timeline " + range.timeline())
                .collect(Collectors.joining(", "));
    }
}
