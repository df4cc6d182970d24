package dev.rekindle.timetable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.rekindle.testing.ReferenceCron;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.Seed;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests run times, especially around daylight saving transitions. */
class TimetableTest {
    private static final long SEED = Seed.of(20261127);
    private static final int SCHEDULES = 60;

    @ParameterizedTest
    @CsvSource({
        // Forward at 02:00 and 01:00 UTC, and back.
        "Europe/Berlin, 2026-03-28T20:00:00Z",
        "Europe/Berlin, 2026-10-24T20:00:00Z",
        "America/New_York, 2026-03-08T00:00:00Z",
        "America/New_York, 2026-11-01T00:00:00Z",
        // By half an hour.
        "Australia/Lord_Howe, 2026-04-04T06:00:00Z",
        "Australia/Lord_Howe, 2026-10-03T06:00:00Z",
        // At midnight: a day without a 00:00.
        "Asia/Beirut, 2026-03-28T12:00:00Z",
        // A whole day was skipped.
        "Pacific/Apia, 2011-12-29T20:00:00Z",
        "Asia/Kathmandu, 2026-03-28T20:00:00Z",
        "UTC, 2028-02-28T12:00:00Z"
    })
    void matchesCronSemanticsMinuteByMinute(String zone, Instant start) {
        var random = new Random(SEED);
        Instant end = start.plus(Duration.ofHours(40));
        int moments = 0;
        List<ReferenceCron> schedules = Sample.oneIn(3)
                .of(Stream.generate(() -> ReferenceCron.any(random))
                        .limit(SCHEDULES)
                        .toList());
        for (ReferenceCron cron : schedules) {
            Timetable timetable = Timetable.of(cron.toString(), ZoneId.of(zone));

            List<Instant> found = moments(timetable, start, end);

            assertThat(found).as("%s in %s from %s", cron, zone, start).isEqualTo(expected(cron, zone, start, end));
            assertThat(timetable.newest(start, end))
                    .as("the newest of %s in %s", cron, zone)
                    .isEqualTo(found.isEmpty() ? Optional.empty() : Optional.of(found.getLast()));
            moments += found.size();
        }
        assertThat(moments).isGreaterThan(schedules.size());
    }

    private static List<Instant> moments(Timetable timetable, Instant start, Instant end) {
        var found = new ArrayList<Instant>();
        Optional<Instant> one = timetable.next(start);
        while (one.isPresent() && !one.get().isAfter(end)) {
            found.add(one.get());
            one = timetable.next(one.get());
        }
        return found;
    }

    private static List<Instant> expected(ReferenceCron cron, String zone, Instant start, Instant end) {
        ZoneId id = ZoneId.of(zone);
        var moments = new TreeSet<Instant>();
        if (cron.everyHour()) {
            for (Instant one = start; !one.isAfter(end); one = one.plus(1, ChronoUnit.MINUTES)) {
                if (cron.matches(LocalDateTime.ofInstant(one, id))) {
                    moments.add(one);
                }
            }
        } else {
            LocalDateTime last = LocalDateTime.ofInstant(end, ZoneOffset.UTC).plusDays(2);
            for (LocalDateTime one =
                            LocalDateTime.ofInstant(start, ZoneOffset.UTC).minusDays(2);
                    one.isBefore(last);
                    one = one.plusMinutes(1)) {
                if (cron.matches(one)) {
                    List<ZoneOffset> offsets = id.getRules().getValidOffsets(one);
                    moments.add(
                            offsets.isEmpty()
                                    ? id.getRules().getTransition(one).getInstant()
                                    : one.toInstant(offsets.getFirst()));
                }
            }
        }
        return List.copyOf(moments.subSet(start, false, end, true));
    }

    @ParameterizedTest
    @CsvSource({
        // 02:30 is skipped on 29 March, so that run happens at the transition.
        "30 2 * * *, Europe/Berlin, 2026-03-28T00:00:00Z, 2026-03-28T01:30:00Z 2026-03-29T01:00:00Z 2026-03-30T00:30:00Z",
        // 02:30 occurs twice on 25 October; only the first runs.
        "30 2 * * *, Europe/Berlin, 2026-10-24T12:00:00Z, 2026-10-25T00:30:00Z 2026-10-26T01:30:00Z 2026-10-27T01:30:00Z",
        // An hourly schedule runs every sixty minutes.
        "30 * * * *, Europe/Berlin, 2026-10-25T00:00:00Z, 2026-10-25T00:30:00Z 2026-10-25T01:30:00Z 2026-10-25T02:30:00Z",
        "30 * * * *, Europe/Berlin, 2026-03-29T00:00:00Z, 2026-03-29T00:30:00Z 2026-03-29T01:30:00Z 2026-03-29T02:30:00Z",
        "30 1 * * *, America/New_York, 2026-10-31T12:00:00Z, 2026-11-01T05:30:00Z 2026-11-02T06:30:00Z 2026-11-03T06:30:00Z",
        "0 0 29 2 *, UTC, 2026-01-01T00:00:00Z, 2028-02-29T00:00:00Z 2032-02-29T00:00:00Z 2036-02-29T00:00:00Z",
        "0 0 29 2 *, UTC, 2097-01-01T00:00:00Z, 2104-02-29T00:00:00Z 2108-02-29T00:00:00Z 2112-02-29T00:00:00Z",
        "@hourly, UTC, 2026-11-27T17:14:00Z, 2026-11-27T18:00:00Z 2026-11-27T19:00:00Z 2026-11-27T20:00:00Z",
        "@weekly, UTC, 2026-11-27T17:14:00Z, 2026-11-29T00:00:00Z 2026-12-06T00:00:00Z 2026-12-13T00:00:00Z",
        "@yearly, UTC, 2026-11-27T17:14:00Z, 2027-01-01T00:00:00Z 2028-01-01T00:00:00Z 2029-01-01T00:00:00Z",
        // Other cron dialects.
        "0 2 ? * *, UTC, 2026-11-27T17:14:00Z, 2026-11-28T02:00:00Z 2026-11-29T02:00:00Z 2026-11-30T02:00:00Z",
        "0 2 * * Saturday-sun, UTC, 2026-11-27T17:14:00Z, 2026-11-28T02:00:00Z 2026-11-29T02:00:00Z 2026-12-05T02:00:00Z",
        // As cron-utils interprets them.
        "0 2 * * SUN-SUN, UTC, 2026-11-27T17:14:00Z, 2026-11-29T02:00:00Z 2026-12-06T02:00:00Z 2026-12-13T02:00:00Z",
        "/20 * * * *, UTC, 2026-11-27T17:14:00Z, 2026-11-27T17:20:00Z 2026-11-27T17:40:00Z 2026-11-27T18:00:00Z",
        "0 2 * * 7, UTC, 2026-11-27T17:14:00Z, 2026-11-29T02:00:00Z 2026-12-06T02:00:00Z 2026-12-13T02:00:00Z",
        "CRON_TZ=Europe/Berlin 0 2 * * *, UTC, 2026-11-27T17:14:00Z, 2026-11-28T01:00:00Z 2026-11-29T01:00:00Z 2026-11-30T01:00:00Z",
        "TZ=UTC @daily, Europe/Berlin, 2026-11-27T17:14:00Z, 2026-11-28T00:00:00Z 2026-11-29T00:00:00Z 2026-11-30T00:00:00Z",
        "@every 20m, Asia/Kathmandu, 2026-11-27T17:20:00Z, 2026-11-27T17:40:00Z 2026-11-27T18:00:00Z 2026-11-27T18:20:00Z",
        "@every 1h30m, UTC, 2026-11-27T17:14:00Z, 2026-11-27T18:00:00Z 2026-11-27T19:30:00Z 2026-11-27T21:00:00Z",
        "0 9 * JAN MON-FRI, UTC, 2026-11-27T17:14:00Z, 2027-01-01T09:00:00Z 2027-01-04T09:00:00Z 2027-01-05T09:00:00Z",
    })
    void returnsExpectedRunTimes(String schedule, String zone, Instant after, String moments) {
        Timetable timetable = Timetable.of(schedule, ZoneId.of(zone));
        var found = new ArrayList<String>();
        Instant one = after;
        for (int i = 0; i < 3; i++) {
            one = timetable.next(one).orElseThrow();
            found.add(one.toString());
        }

        assertThat(String.join(" ", found)).isEqualTo(moments);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "60 * * * *",
                "* * * *",
                "0 22-4 * * *",
                "*/0 * * * *",
                "a b c d e",
                "0 0 31 2 *",
                "0 0 30 2 *",
                "@every 20",
                "@every 10s",
                "@reboot",
                "0 2 * * monfri",
                "TZ=Europe/Atlantis 0 2 * * *"
            })
    void reportsInvalidSchedule(String schedule) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Timetable.of(schedule, ZoneOffset.UTC))
                .withMessageStartingWith("schedule '" + schedule + "' ");
    }

    @ParameterizedTest
    @CsvSource({
        // With seconds first, and a Quartz that counts days from Sunday.
        "0 0 2 * * *, 0 2 * * *",
        "0 30 2 ? * 2, 30 2 * * MON",
        "0 0 2 * * ? 2027, 0 2 * * *",
        // With a year last.
        "0 2 * * ? *, 0 2 * * *",
        "0 2 * * * 2027, 0 2 * * *"
    })
    void suggestsFiveFieldEquivalent(String schedule, String meant) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Timetable.of(schedule, ZoneOffset.UTC))
                .withMessageEndingWith("; write '" + meant + "'");
    }

    /** A restart causes neither an immediate run nor drift. */
    @Test
    void intervalIsIndependentOfStartTime() {
        Instant due = Instant.parse("2026-11-27T17:20:00Z");
        for (int minute = 0; minute < 20; minute++) {
            assertThat(Timetable.of("@every 20m", ZoneOffset.UTC).next(due.minusSeconds(60L * minute + 1)))
                    .contains(due);
        }
    }

    @Test
    void findsLatestRunInLongRangeQuickly() {
        Timetable timetable = Timetable.of("* * * * *", ZoneOffset.UTC);
        Instant now = Instant.parse("2026-11-27T17:14:30Z");

        assertThat(timetable.newest(now.minus(Duration.ofDays(3650)), now))
                .contains(Instant.parse("2026-11-27T17:14:00Z"));
    }
}
