package dev.rekindle.controller.kube;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControlPlaneRestoresTest {
    private static final Instant NOW = Instant.parse("2026-11-27T03:00:00Z");

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "no restore, 500, 999999999, 0, false",
        "smallest bump, 500, 1000000500, 1, true",
        "backup of a month ago, 500, 3592000500, 30, true",
        "bump by hand, 500, 1795748400500, 365, true",
        "written since the restore, 1000000600, 1000000700, 0, false",
        "waited for a month at 800 writes a second, 500, 2073600500, 30, false",
        "microseconds, 1795662000000000, 1795748400000000, 1, false",
        "moved from etcd to nanoseconds, 500, 1795748400000000000, 0, false",
        "opaque, a1, b2, 0, false"
    })
    void tellsRestoreFromOtherGaps(String name, String version, String current, int idleDays, boolean expected) {
        ObjectMeta object = new ObjectMetaBuilder()
                .withResourceVersion(version)
                .withCreationTimestamp("2020-01-01T00:00:00Z")
                .addNewManagedField()
                .withTime(NOW.minus(Duration.ofDays(idleDays)).toString())
                .endManagedField()
                .build();

        assertThat(ControlPlaneRestores.predates(object, current, NOW)).as(name).isEqualTo(expected);
    }
}
