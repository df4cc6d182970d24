package dev.rekindle.controller.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.schedule.ScheduleDecision.ScheduleCursor;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ScheduleCursorTest {
    private static final Instant NOW = Instant.parse("2026-11-27T03:30:00Z");

    @Test
    void countsFromStoredTime() {
        ScheduleCursor memory = memory("2026-11-27T01:10:00Z", "2026-11-27T03:00:00Z");

        assertThat(memory.countsFrom()).isEqualTo(Instant.parse("2026-11-27T01:10:00Z"));
        assertThat(memory.handled()).contains(Instant.parse("2026-11-27T03:00:00Z"));
    }

    /** The schedule was edited while the clock was five hours ahead, which would block backups for that long. */
    @Test
    void countsFromNowIfStoredTimeIsInFuture() {
        assertThat(memory("2026-11-27T08:30:00Z", "2026-11-27T03:00:00Z").countsFrom())
                .isEqualTo(NOW);
        assertThat(memory("2026-11-27T01:10:00Z", "2031-01-01T00:00:00Z").handled())
                .contains(NOW);
    }

    private static ScheduleCursor memory(String countsFrom, String lastScheduleTime) {
        EtcdBackupSchedule schedule =
                Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupSchedule
                metadata: {name: hourly, creationTimestamp: "2026-11-27T01:10:00Z"}
                spec: {schedule: "0 * * * *", timeZone: Etc/UTC, template: {source: {statefulSet: {name: etcd}}, destination: {name: x}}}
                status: {timetable: "0 * * * * Etc/UTC", countsFrom: "%s", lastScheduleTime: "%s"}
                """.formatted(countsFrom, lastScheduleTime), EtcdBackupSchedule.class);
        return ScheduleCursor.of(schedule, NOW.plusMillis(300));
    }
}
