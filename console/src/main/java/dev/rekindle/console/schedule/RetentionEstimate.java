package dev.rekindle.console.schedule;

import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.schedule.Retention;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.timetable.Timetable;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the backups that keep rules retain once a schedule has run for long enough. */
final class RetentionEstimate {
    private final Timetable timetable;
    private final ZoneId zone;
    private final Instant now;
    private final Set<Instant> kept = new HashSet<>();

    private RetentionEstimate(Timetable timetable, ZoneId zone, Instant now) {
        this.timetable = timetable;
        this.zone = zone;
        this.now = now;
    }

    static int count(Timetable timetable, ZoneId zone, Retention rules, Instant now) {
        var estimate = new RetentionEstimate(timetable, zone, now);
        estimate.keepYoungerThan(DurationText.parse(rules.minAge()));
        estimate.keepNewestOf(Math.max(rules.minVerified(), requireNonNullElse(rules.keepLast(), 0)), run -> run);
        estimate.keepNewestOf(rules.keepHourly(), run -> run.truncatedTo(ChronoUnit.HOURS));
        estimate.keepNewestOf(rules.keepDaily(), run -> run.truncatedTo(ChronoUnit.DAYS));
        estimate.keepNewestOf(
                rules.keepWeekly(), run -> run.with(DayOfWeek.MONDAY).truncatedTo(ChronoUnit.DAYS));
        estimate.keepNewestOf(rules.keepMonthly(), run -> run.withDayOfMonth(1).truncatedTo(ChronoUnit.DAYS));
        return estimate.kept.size();
    }

    private void keepYoungerThan(Duration age) {
        ScheduleDraft.runsAfter(timetable, now.minus(age))
                .takeWhile(run -> !run.isAfter(now))
                .forEach(kept::add);
    }

    private void keepNewestOf(@Nullable Integer periods, UnaryOperator<ZonedDateTime> startOfPeriod) {
        Stream.iterate(
                        timetable.newest(Instant.EPOCH, now),
                        Optional::isPresent,
                        run -> timetable.newest(
                                Instant.EPOCH,
                                startOfPeriod
                                        .apply(run.orElseThrow().atZone(zone))
                                        .toInstant()
                                        .minusSeconds(1)))
                .limit(requireNonNullElse(periods, 0))
                .flatMap(Optional::stream)
                .forEach(kept::add);
    }
}
