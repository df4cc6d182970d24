package dev.rekindle.controller.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.schedule.RetentionPass.PreviousRetentionPass;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests when a retention pass is due. */
class RetentionDueTest {
    private static final String PASS =
            "retention: {plannedTime: \"2026-11-27T03:00:10Z\", observedGeneration: 1, after: hourly-3}";

    @Test
    void isDueOncePerCompletedBackup() {
        assertThat(isDue(PASS, "hourly-3")).isFalse();
        assertThat(isDue(PASS, "hourly-4")).isTrue();
    }

    /** Otherwise a full store would stay full, because no backup can complete. */
    @Test
    void isDueOncePerStoreFullFailure() {
        assertThat(isDue(PASS + ", " + failed("StoreFull", "04"), "hourly-3")).isTrue();
        assertThat(isDue(PASS + ", " + failed("StoreFull", "02"), "hourly-3")).isFalse();
        assertThat(isDue(PASS + ", " + failed("SourceUnreachable", "04"), "hourly-3"))
                .isFalse();
    }

    /** Planned while the clock was a day ahead: the store would stay full for a day. */
    @Test
    void isDueAfterStoreFullEvenIfLastPassIsInFuture() {
        String ahead = PASS.replace("11-27", "11-28");

        assertThat(isDue(ahead + ", " + failed("StoreFull", "04"), "hourly-3")).isTrue();
        assertThat(isDue(ahead, "hourly-3")).isFalse();
    }

    private static String failed(String reason, String hour) {
        return "lastFailure: {backup: hourly-%2$s, scheduledTime: \"2026-11-27T%2$s:00:00Z\", completionTime: \"2026-11-27T%2$s:01:00Z\", reason: %1$s}"
                .formatted(reason, hour);
    }

    private static boolean isDue(String status, String newest) {
        EtcdBackupSchedule schedule = Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupSchedule
                metadata: {name: hourly, generation: 1}
                spec: {schedule: "0 * * * *", template: {source: {statefulSet: {name: etcd}}, destination: {name: x}}, retention: {keepLast: 1}}
                status: {%s}
                """.formatted(status), EtcdBackupSchedule.class);
        EtcdBackup backup = Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackup
                metadata: {name: %s, creationTimestamp: "2026-11-27T03:00:00Z"}
                spec: {source: {statefulSet: {name: etcd}}, destination: {name: x}}
                status: {phase: Completed, object: {destination: x, key: a/b/c.db, size: 1, sha256: "00"}}
                """.formatted(newest), EtcdBackup.class);
        return PreviousRetentionPass.of(schedule, Instant.parse("2026-11-27T05:00:00Z"))
                .orElseThrow()
                .isNextPassDue(new ScheduledBackups(List.of(ScheduledBackup.of(backup))));
    }
}
