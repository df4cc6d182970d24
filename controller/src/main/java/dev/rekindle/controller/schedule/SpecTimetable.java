package dev.rekindle.controller.schedule;

import dev.rekindle.api.Reason;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.timetable.Timetable;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Parses the timetable in a schedule's spec. */
public final class SpecTimetable {
    private SpecTimetable() {}

    /**
     * Parses a cron expression and an IANA time zone.
     *
     * @throws ProblemException {@code ScheduleInvalid} if either is invalid or the expression never matches
     */
    public static Timetable of(String schedule, String timeZone) throws ProblemException {
        try {
            return Timetable.of(schedule, ZoneId.of(timeZone));
        } catch (DateTimeException e) {
            throw new ProblemException(
                    Reason.SCHEDULE_INVALID,
                    "spec.timeZone '" + timeZone + "' is not a known time zone, such as UTC or Europe/Berlin",
                    e);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(Reason.SCHEDULE_INVALID, "spec." + e.getMessage(), e);
        }
    }

    /**
     * Computes the longest interval between two runs of a schedule, such as the weekend for {@code 0 3 * * 1-5}. That takes
     * milliseconds, so results are cached while a schedule uses them. Thread-safe.
     */
    public static final class LongestInterval {
        /** Fixed for stable results. A Friday, so that even schedules with hundreds of daily runs reach the weekend. */
        private static final Instant FROM = Instant.parse("2026-01-02T00:00:00Z");

        /** More than the minutes of a day. */
        private static final int MAX_RUNS = 1_500;

        /** Covers every month of a monthly schedule. */
        private static final Instant UNTIL = FROM.plus(Duration.ofDays(400));

        private final ConcurrentHashMap<Key, Optional<Duration>> cache = new ConcurrentHashMap<>();

        private record Key(String schedule, String timeZone) {
            static Key of(EtcdBackupScheduleSpec spec) {
                return new Key(spec.schedule(), spec.timeZone());
            }
        }

        /** Evicts all results except those for these specs. */
        public void retainOnly(Collection<EtcdBackupScheduleSpec> specs) {
            Set<Key> used = specs.stream().map(Key::of).collect(Collectors.toSet());
            cache.keySet().retainAll(used);
        }

        /** Returns the longest interval, or empty if the schedule is invalid. */
        public Optional<Duration> of(EtcdBackupScheduleSpec spec) {
            return cache.computeIfAbsent(Key.of(spec), LongestInterval::compute);
        }

        private static Optional<Duration> compute(Key key) {
            try {
                Timetable timetable = SpecTimetable.of(key.schedule(), key.timeZone());
                Duration longest = Duration.ZERO;
                Optional<Instant> run = timetable.next(FROM);
                for (int i = 0; i < MAX_RUNS && run.isPresent() && run.get().isBefore(UNTIL); i++) {
                    Instant before = run.get();
                    run = timetable.next(before);
                    Duration gap =
                            run.map(next -> Duration.between(before, next)).orElse(Duration.ZERO);
                    longest = gap.compareTo(longest) > 0 ? gap : longest;
                }
                return Optional.of(longest).filter(Duration::isPositive);
            } catch (ProblemException e) {
                return Optional.empty();
            }
        }
    }
}
