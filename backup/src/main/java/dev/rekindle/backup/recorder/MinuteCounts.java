package dev.rekindle.backup.recorder;

import dev.rekindle.backup.recorder.LogStatus.Minute;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.log.TimeMark;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Counts changes by minute, and finds where the busiest seconds of each began. Not thread-safe. */
final class MinuteCounts {
    private static final int LATEST = 60;
    private static final int BUSIEST = 30;

    /** Seconds belong to one burst until the changes stop, or grow by this factor. */
    private static final int BURST_FACTOR = 4;

    /** A mass deletion must stand out although it is no larger than a few seconds of ordinary writes. */
    private static final int DELETION_WEIGHT = 20;

    private record Counted(Minute minute, long peak) {}

    private final NavigableMap<Instant, Counted> minutes = new TreeMap<>();
    private Instant burstStart = Instant.EPOCH;
    private boolean rising;

    /** Adds the marks of a segment. Its first one was counted with the segment before. */
    void add(List<TimeMark> marks) {
        for (int i = 1; i < marks.size(); i++) {
            TimeMark before = marks.get(i - 1);
            TimeMark mark = marks.get(i);
            Instant time = mark.answered().truncatedTo(ChronoUnit.MINUTES);
            // A burst rarely starts on the second, so it can rise twice in a row.
            boolean rises = weight(mark) > BURST_FACTOR * weight(before);
            if ((rises && !rising)
                    || burstStart.isBefore(time.minusSeconds(60))
                    || burstStart.isAfter(mark.answered())) {
                Instant second = RestoreWindow.roundUp(before.answered());
                burstStart = second.isBefore(mark.answered()) ? second : second.minusSeconds(1);
            }
            rising = rises;
            if (mark.changes() > 0) {
                minutes.merge(
                        time,
                        new Counted(new Minute(time, mark.changes(), mark.deletions(), burstStart), weight(mark)),
                        MinuteCounts::sum);
            }
            if (minutes.size() > LATEST + BUSIEST) {
                minutes.values().stream()
                        .limit(BUSIEST + 1)
                        .map(Counted::minute)
                        .min(Comparator.comparingLong(Minute::changes))
                        .ifPresent(quietest -> minutes.remove(quietest.time()));
            }
        }
    }

    private static long weight(TimeMark mark) {
        return mark.changes() + DELETION_WEIGHT * mark.deletions();
    }

    private static Counted sum(Counted one, Counted other) {
        Counted busier = other.peak > one.peak ? other : one;
        return new Counted(
                new Minute(
                        one.minute.time(),
                        one.minute.changes() + other.minute.changes(),
                        one.minute.deletions() + other.minute.deletions(),
                        busier.minute.before()),
                busier.peak);
    }

    /** Forgets the minutes before the window, and returns the others. */
    List<Minute> within(RestoreWindow window) {
        window.ranges().stream()
                .map(RestoreWindow.Range::from)
                .min(Comparator.naturalOrder())
                .ifPresent(from -> minutes.headMap(from.minusSeconds(1).truncatedTo(ChronoUnit.MINUTES))
                        .clear());
        return minutes.values().stream().map(Counted::minute).toList();
    }
}
