package dev.rekindle.console.etcd;

import dev.rekindle.api.schedule.ContinuousReport.Minute;
import dev.rekindle.console.page.EtcdId;
import dev.rekindle.console.page.Links;
import dev.rekindle.kubectl.view.ContinuousStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Lays out a period of a continuous backup. Positions are percentages. */
public record ChangeChart(ContinuousStatus log, Instant from, Instant to) {
    /** Keeps a minute visible in a window of days. */
    private static final double MIN_WIDTH = 0.3;

    private static final int MAX_SPIKES = 5;
    private static final int SPIKE_FACTOR = 3;

    /** Returns the whole window, and the last hour of a long one. */
    public static List<ChangeChart> of(ContinuousStatus log) {
        Instant first = log.report().firstRestorableTime();
        Instant last = log.report().lastRestorableTime();
        if (first == null || last == null) {
            return List.of();
        }
        Instant end = last.truncatedTo(ChronoUnit.MINUTES).plusSeconds(60);
        var whole = new ChangeChart(log, first.truncatedTo(ChronoUnit.MINUTES), end);
        return Duration.between(first, end).toHours() < 2
                ? List.of(whole)
                : List.of(whole, new ChangeChart(log, end.minus(Duration.ofHours(1)), end));
    }

    public List<Minute> minutes() {
        return log.report().activity().stream()
                .filter(minute -> !minute.time().isBefore(from) && minute.time().isBefore(to))
                .toList();
    }

    /** Returns the minutes that stand out by their changes or deletions, newest first. */
    public List<Minute> spikes() {
        return Stream.concat(spikes(Minute::changes), spikes(Minute::deletions))
                .distinct()
                .sorted(Comparator.comparing(Minute::time).reversed())
                .toList();
    }

    private Stream<Minute> spikes(ToLongFunction<Minute> count) {
        List<Minute> sorted =
                minutes().stream().sorted(Comparator.comparingLong(count)).toList();
        // A few minutes do not say what is usual.
        long usual = sorted.size() <= MAX_SPIKES ? 0 : count.applyAsLong(sorted.get(sorted.size() / 2));
        return sorted.reversed().stream()
                .limit(MAX_SPIKES)
                .filter(minute -> count.applyAsLong(minute) > SPIKE_FACTOR * usual);
    }

    public long max() {
        return minutes().stream().mapToLong(Minute::changes).max().orElse(0);
    }

    public float x(Instant time) {
        return (float) Math.min(position(time), 100 - MIN_WIDTH);
    }

    public float width(Instant start, Instant end) {
        return end.isBefore(from) ? 0 : (float) Math.max(MIN_WIDTH, position(end) - position(start));
    }

    private double position(Instant time) {
        return Math.clamp(
                100.0
                        * Duration.between(from, time).toSeconds()
                        / Math.max(1, Duration.between(from, to).toSeconds()),
                0,
                100);
    }

    public float height(long count) {
        return count == 0 ? 0 : Math.max(1, 100f * count / Math.max(1, max()));
    }

    /** Returns false if the minute's busiest seconds began in a gap or outside the window, as they can at a timeline's start. */
    public boolean canRestoreBefore(Minute minute) {
        Instant time = minute.before();
        return !time.isBefore(Objects.requireNonNull(log.report().firstRestorableTime()))
                && !time.isAfter(Objects.requireNonNull(log.report().lastRestorableTime()))
                && log.report().gaps().stream().noneMatch(gap -> time.isAfter(gap.from()) && time.isBefore(gap.to()));
    }

    /** Returns the restore form for the moment before a minute's busiest seconds. */
    public String restoreLink(EtcdId etcd, Minute minute) {
        return Links.withQuery(
                etcd.path() + "/restore",
                Map.of(
                        "source",
                        "point",
                        "at",
                        minute.before().toString(),
                        "from",
                        etcd.isControlPlane() ? "" : log.destination()));
    }
}
