package dev.rekindle.controller.destination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.destination.EtcdBackupDestination;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ProbeIntervalTest {
    private static final Instant LAST = Instant.parse("2026-11-27T03:00:00Z");

    @Test
    void probesAfterInterval() {
        assertThat(left(LAST.plusSeconds(60))).isEqualTo(Duration.ofMinutes(9));
        assertThat(left(LAST.plusSeconds(700))).isZero();
    }

    /** Otherwise a lost store would count as ready for as long as the clock was ahead. */
    @Test
    void probesAtOnceIfLastProbeIsInFuture() {
        assertThat(left(LAST.minus(Duration.ofDays(1)))).isZero();
    }

    private static Duration left(Instant now) {
        EtcdBackupDestination destination = Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupDestination
                metadata: {name: offsite, generation: 1}
                spec: {s3: {bucket: b}}
                status: {observedGeneration: 1, lastProbeTime: "%s"}
                """.formatted(LAST), EtcdBackupDestination.class);
        return DestinationReconciler.untilNextProbe(destination, Duration.ofMinutes(10), now);
    }
}
