package dev.rekindle.controller.continuous;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.schedule.ContinuousReport;
import dev.rekindle.backup.recorder.LogStatus;
import dev.rekindle.repository.log.RestoreWindow;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ContinuousReportsTest {
    private static final Instant NOW = Instant.parse("2026-11-27T03:00:00Z");

    @Test
    void reportsStateAtOnceChangesSoonAndQuietRarely() {
        assertThat(ContinuousReports.isDue(at(5), ContinuousReports.stopped(at(5), "why", "2d", NOW), NOW))
                .isTrue();
        assertThat(ContinuousReports.isDue(at(5), at(6), NOW.plusSeconds(19))).isFalse();
        assertThat(ContinuousReports.isDue(at(5), at(6), NOW.plusSeconds(20))).isTrue();
        assertThat(ContinuousReports.isDue(at(5), at(5), NOW.plusSeconds(299))).isFalse();
        assertThat(ContinuousReports.isDue(at(5), at(5), NOW.plusSeconds(300))).isTrue();
    }

    @Test
    void lagGrowsOnceReportsOrRecordingStop() {
        assertThat(ContinuousReports.lagSeconds(at(5), NOW.plusSeconds(300))).isEqualTo(2);
        assertThat(ContinuousReports.lagSeconds(at(5), NOW.plusSeconds(400))).isEqualTo(402);
        assertThat(ContinuousReports.lagSeconds(
                        ContinuousReports.stopped(at(5), "why", "2d", NOW.plusSeconds(10)), NOW.plusSeconds(30)))
                .isEqualTo(32);
    }

    private static ContinuousReport at(long revision) {
        var window = new RestoreWindow(
                List.of(new RestoreWindow.Range("a", NOW, NOW, 1, revision)), List.of(), 1, 1, Optional.empty());
        return ContinuousReports.of(
                new LogStatus(
                        true,
                        Optional.empty(),
                        Optional.of(NOW.minusSeconds(2)),
                        window,
                        OptionalLong.empty(),
                        List.of()),
                "2d",
                NOW);
    }
}
