package dev.rekindle.cli.keep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.timetable.Timetable;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StaggeredScheduleTest {
    private static final Instant NOW = Instant.parse("2026-11-27T10:30:00Z");

    @ParameterizedTest
    @CsvSource({
        // schedule, slot, newest backup, next due time
        "17 * * * *, 0, 2026-11-27T10:17:00Z, 2026-11-27T11:17:00Z",
        "17 * * * *, 1, 2026-11-27T09:37:01Z, 2026-11-27T10:37:00Z",
        "17 * * * *, 2, 2026-11-27T09:57:00Z, 2026-11-27T10:57:00Z",
        // All members start within an hour, however long the interval is.
        "0 3 * * *, 0, 2026-11-27T03:00:05Z, 2026-11-28T03:00:00Z",
        "0 3 * * *, 2, 2026-11-27T03:40:05Z, 2026-11-28T03:40:00Z",
        "* * * * *, 1, 2026-11-27T10:30:19Z, 2026-11-27T10:30:20Z",
        // A missed backup keeps its original due time.
        "17 * * * *, 0, 2026-11-20T10:17:00Z, 2026-11-20T11:17:00Z",
        // A manual backup between two scheduled ones.
        "17 * * * *, 1, 2026-11-27T10:20:00Z, 2026-11-27T10:37:00Z"
    })
    void staggersMembersAcrossInterval(String schedule, int slot, Instant newest, Instant due) {
        assertThat(staggered(schedule, slot).due(newest)).isEqualTo(due);
    }

    @Test
    void staggersMissedBackups() {
        Instant missed = NOW.minus(Duration.ofHours(5));

        assertThat(List.of(0, 1, 2))
                .extracting(slot ->
                        Duration.between(NOW, staggered("17 * * * *", slot).start(missed, NOW)))
                .containsExactly(Duration.ZERO, Duration.ofSeconds(100), Duration.ofSeconds(200));
    }

    @Test
    void countsThisMembersSlots() {
        Instant newest = Instant.parse("2026-11-27T07:37:01Z");

        assertThat(staggered("17 * * * *", 1).slotsBetween(newest, NOW)).isEqualTo(2);
        assertThat(staggered("17 * * * *", 2).slotsBetween(newest, NOW)).isEqualTo(3);
    }

    private static StaggeredSchedule staggered(String schedule, int slot) {
        return new StaggeredSchedule(Timetable.of(schedule, ZoneOffset.UTC), new MemberSlot(slot, 3));
    }
}
