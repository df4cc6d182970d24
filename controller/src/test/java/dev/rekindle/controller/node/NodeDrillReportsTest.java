package dev.rekindle.controller.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.drill.DrillResult;
import dev.rekindle.api.drill.DrillRun;
import dev.rekindle.api.drill.EtcdRestoreDrillStatus;
import dev.rekindle.backup.keep.KeptDrills;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.drill.check.DrillStepResult;
import dev.rekindle.drill.check.DrillVerdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeDrillReportsTest {
    private static final Instant START = Instant.parse("2026-01-01T01:00:00Z");

    @Test
    void reportsFailureBesideLastSuccess() {
        Instant end = START.plusSeconds(9);
        var passed = new KeptDrills.Run(
                START.plusMillis(5),
                end,
                Optional.empty(),
                "restored",
                Optional.of(new KeptDrills.Backup("a.db", 7, START.minusSeconds(30))),
                List.of(step(DrillVerdict.PROVED, ExitCode.DONE)),
                Optional.of(Duration.ofSeconds(4)),
                Optional.of("report.json"));
        var failed = new KeptDrills.Run(
                end,
                end,
                Optional.of("SnapshotCorrupt"),
                "damaged",
                Optional.empty(),
                List.of(step(DrillVerdict.FAILED, ExitCode.SNAPSHOT), DrillStepResult.notReached("starts")),
                Optional.empty(),
                Optional.empty());

        var report =
                NodeDrillReports.of(KeptDrills.NONE.ended(passed).ended(failed)).orElseThrow();

        assertThat(report.lastSuccess())
                .isEqualTo(new DrillRun(
                        DrillResult.PASSED,
                        null,
                        "restored",
                        START,
                        end,
                        null,
                        "a.db",
                        7L,
                        null,
                        List.of(new DrillRun.Step("valid", DrillResult.PASSED, 20L, null)),
                        4000L,
                        31L,
                        "report.json"));
        DrillRun last = Objects.requireNonNull(report.lastRun());
        assertThat(last.result()).isEqualTo(DrillResult.FAILED);
        assertThat(last.reason()).isEqualTo("SnapshotCorrupt");
        assertThat(last.steps())
                .containsExactly(
                        new DrillRun.Step("valid", DrillResult.FAILED, 20L, null),
                        new DrillRun.Step("starts", null, 0L, null));
        assertThat(report.history()).containsExactly(new EtcdRestoreDrillStatus.PastRun(end, 4000L));
    }

    private static DrillStepResult step(DrillVerdict verdict, ExitCode code) {
        return new DrillStepResult("valid", verdict, Duration.ofMillis(20), List.of(), "", code);
    }
}
