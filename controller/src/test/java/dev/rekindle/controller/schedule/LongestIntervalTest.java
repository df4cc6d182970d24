package dev.rekindle.controller.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.controller.schedule.SpecTimetable.LongestInterval;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Alerts wait for this interval, so that a weekend does not look like a failure. */
class LongestIntervalTest {

    @ParameterizedTest
    @CsvSource({
        "* * * * *, UTC, PT1M",
        "@hourly, UTC, PT1H",
        "*/10 9-17 * * 1-5, UTC, PT63H10M",
        "* 9-17 * * 1-5, UTC, PT63H1M",
        "0 3 * * *, UTC, PT24H",
        "0 3 * * *, Europe/Berlin, PT25H",
        "0 3 * * 1-5, UTC, PT72H",
        "0 3 1 * *, UTC, PT744H",
        "0 0 1 1 *, UTC, PT8760H"
    })
    void findsLongestIntervalOfYear(String schedule, String zone, Duration expected) {
        assertThat(new LongestInterval().of(spec(schedule, zone))).contains(expected);
    }

    @Test
    void returnsEmptyForInvalidSchedule() {
        assertThat(new LongestInterval().of(spec("0 3 30 2 *", "UTC"))).isEmpty();
        assertThat(new LongestInterval().of(spec("0 3 * * *", "Nowhere/Here"))).isEmpty();
    }

    private static EtcdBackupScheduleSpec spec(String schedule, String zone) {
        return Serialization.unmarshal("""
                schedule: "%s"
                timeZone: %s
                template: {source: {statefulSet: {name: x}}, destination: {name: y}}
                """.formatted(schedule, zone), EtcdBackupScheduleSpec.class);
    }
}
