package dev.rekindle.timetable;

import dev.rekindle.common.text.DurationParser;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The run times of a schedule: five cron fields, a macro such as {@code @hourly}, or {@code @every 20m}.
 *
 * <p>Intervals count from the Unix epoch, so the times are the same after a restart and on every machine: {@code @every
 * 20m} runs at minutes 0, 20 and 40.
 */
public final class Timetable {
    private static final Map<String, String> MACROS = Map.of(
            "@yearly", "0 0 1 1 *",
            "@annually", "0 0 1 1 *",
            "@monthly", "0 0 1 * *",
            "@weekly", "0 0 * * 0",
            "@daily", "0 0 * * *",
            "@midnight", "0 0 * * *",
            "@hourly", "0 * * * *");

    /** The time zone prefix of crontab and of Go's cron library. */
    private static final Pattern ZONED = Pattern.compile("(?:CRON_)?TZ=(\\S+)\\s+(.*)");

    private static final Pattern INTERVAL = Pattern.compile("@every\\s+(\\S+)");
    private static final Duration MIN_INTERVAL = Duration.ofMinutes(1);
    private static final Duration MIN_LOOKBACK = Duration.ofHours(1);

    private final RunTimes runTimes;

    private Timetable(RunTimes runTimes) {
        this.runTimes = runTimes;
    }

    /**
     * Parses a schedule.
     *
     * @param timeZone used unless the schedule starts with {@code TZ=} or {@code CRON_TZ=}
     * @throws IllegalArgumentException if it is invalid or never runs; the message starts with {@code schedule}
     */
    public static Timetable of(String schedule, ZoneId timeZone) {
        Optional<RunTimes> found;
        try {
            found = runTimes(schedule.strip(), timeZone);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("schedule '" + schedule + "' is invalid: " + e.getMessage(), e);
        }
        return new Timetable(found.orElseThrow(() -> new IllegalArgumentException(
                "schedule '" + schedule + "' never runs: there is no such day in any year")));
    }

    private static Optional<RunTimes> runTimes(String schedule, ZoneId timeZone) {
        Matcher zoned = ZONED.matcher(schedule);
        if (zoned.matches()) {
            return runTimes(zoned.group(2), zone(zoned.group(1)));
        }
        Matcher interval = INTERVAL.matcher(schedule);
        if (interval.matches()) {
            return Optional.of(every(DurationParser.parse(interval.group(1))));
        }
        if (schedule.startsWith("@") && !MACROS.containsKey(schedule)) {
            throw new IllegalArgumentException("use @every 20m, @hourly, @daily, @weekly, @monthly or @yearly");
        }
        CronRunTimes cron =
                CronRunTimes.of(CronFields.plain(MACROS.getOrDefault(schedule, schedule)), timeZone.getRules());
        return cron.everRuns() ? Optional.of(cron) : Optional.empty();
    }

    private static ZoneId zone(String name) {
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("'" + name + "' is not a time zone such as UTC or Europe/Berlin", e);
        }
    }

    private static RunTimes every(Duration interval) {
        if (interval.compareTo(MIN_INTERVAL) < 0) {
            throw new IllegalArgumentException("an interval must be at least one minute");
        }
        long seconds = interval.toSeconds();
        return after ->
                Optional.of(Instant.ofEpochSecond((Math.floorDiv(after.getEpochSecond(), seconds) + 1) * seconds));
    }

    /** Returns the next run time, or empty if there is none in the coming years. */
    public Optional<Instant> next(Instant after) {
        return runTimes.next(after);
    }

    /** Returns the latest run time in the interval ({@code after}, {@code upTo}]. */
    public Optional<Instant> newest(Instant after, Instant upTo) {
        Optional<Instant> found = Optional.empty();
        Duration back = MIN_LOOKBACK;
        while (found.isEmpty()) {
            Instant start = upTo.minus(back);
            boolean whole = !start.isAfter(after);
            found = next(whole ? after : start).filter(moment -> !moment.isAfter(upTo));
            if (whole && found.isEmpty()) {
                return Optional.empty();
            }
            back = back.multipliedBy(2);
        }
        Optional<Instant> following = found;
        while (following.isPresent()) {
            found = following;
            following = next(found.get()).filter(moment -> !moment.isAfter(upTo));
        }
        return found;
    }
}
