package dev.rekindle.controller.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.destination.DiscoveryReport;
import dev.rekindle.api.destination.EtcdBackupDestination;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ScanIntervalTest {
    private static final Duration HOUR = Duration.ofHours(1);

    @Test
    void rescansSoonWhileNamespaceIsMissing() {
        assertThat(pause(0L, 800)).isEqualTo(HOUR);
        assertThat(pause(null, 800)).isEqualTo(HOUR);
        assertThat(pause(3L, 800)).isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void limitsRescansToOneSixtiethOfTime() {
        assertThat(pause(3L, 10_000)).isEqualTo(Duration.ofMinutes(10));
        assertThat(pause(3L, 100_000)).isEqualTo(HOUR);
    }

    /** Otherwise new backups would stay undiscovered for as long as the clock was ahead. */
    @Test
    void ignoresFutureTimestamps() {
        assertThat(left("lastRunTime", "2026-11-27T03:00:00Z")).isEqualTo(Duration.ofMinutes(50));
        assertThat(left("lastRunTime", "2026-11-28T03:00:00Z")).isZero();
        assertThat(left("lastFailureTime", "2026-11-28T03:00:00Z")).isZero();
    }

    private static Duration left(String what, String time) {
        EtcdBackupDestination destination =
                Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupDestination
                metadata: {name: offsite, generation: 1}
                spec: {s3: {bucket: b}}
                status: {discovery: {observedGeneration: 1, %s: "%s"}}
                """.formatted(what, time), EtcdBackupDestination.class);
        return DiscoveryReconciler.untilNextScan(destination, HOUR, Instant.parse("2026-11-27T03:10:00Z"));
    }

    private static Duration pause(@Nullable Long elsewhere, long milliseconds) {
        return DiscoveryReconciler.delay(
                new DiscoveryReport(1L, null, null, milliseconds, 1L, 1L, 1L, 0L, elsewhere, List.of(), null), HOUR);
    }
}
