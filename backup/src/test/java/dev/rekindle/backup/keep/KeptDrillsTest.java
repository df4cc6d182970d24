package dev.rekindle.backup.keep;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KeptDrillsTest {
    private static final Instant START = Instant.parse("2026-01-01T01:00:00Z");

    @Test
    void failureKeepsEarlierSuccess() {
        var failed = KeptDrills.Run.failed(START, START.plusSeconds(5), "SnapshotCorrupt", "damaged");

        assertThat(KeptDrills.NONE.ended(passed(0)).started(START).ended(failed))
                .isEqualTo(new KeptDrills(Optional.empty(), Optional.of(failed), List.of(passed(0))));
    }

    @Test
    void keepsLastSuccessOfEachOfFortyDays() {
        KeptDrills drills = KeptDrills.NONE;
        for (int hour = 0; hour < 41 * 24; hour += 12) {
            drills = drills.ended(passed(hour));
        }

        assertThat(drills.passed())
                .hasSize(40)
                .startsWith(passed(36), passed(60))
                .endsWith(passed(40 * 24 + 12));
    }

    private static KeptDrills.Run passed(int hour) {
        Instant time = START.plus(Duration.ofHours(hour));
        return new KeptDrills.Run(
                time, time, Optional.empty(), "", Optional.empty(), List.of(), Optional.empty(), Optional.empty());
    }
}
