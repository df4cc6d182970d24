package dev.rekindle.controller.node;

import dev.rekindle.api.drill.DrillResult;
import dev.rekindle.api.drill.DrillRun;
import dev.rekindle.api.drill.EtcdRestoreDrillStatus;
import dev.rekindle.api.drill.NodeDrills;
import dev.rekindle.backup.keep.KeptDrills;
import dev.rekindle.controller.drill.CheckProcess;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.drill.check.DrillStepResult;
import dev.rekindle.drill.check.Fact;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Translates the drills of {@code keep} for the API. Each value equals what is read back, so that an unchanged status is not written. */
final class NodeDrillReports {
    private static final int MAX_WORD_LENGTH = 200;

    private NodeDrillReports() {}

    static Optional<NodeDrills> of(KeptDrills drills) {
        return drills.last()
                .map(last -> new NodeDrills(
                        run(last),
                        drills.passed().isEmpty() ? null : run(drills.passed().getLast()),
                        drills.passed().stream()
                                .map(run -> new EtcdRestoreDrillStatus.PastRun(
                                        run.end().truncatedTo(ChronoUnit.SECONDS),
                                        run.recovery().orElse(Duration.ZERO).toMillis()))
                                .toList()));
    }

    private static DrillRun run(KeptDrills.Run run) {
        return new DrillRun(
                run.failure().isEmpty() ? DrillResult.PASSED : DrillResult.FAILED,
                run.failure().orElse(null),
                StatusText.truncate(run.message()),
                run.start().truncatedTo(ChronoUnit.SECONDS),
                run.end().truncatedTo(ChronoUnit.SECONDS),
                null,
                run.backup().map(KeptDrills.Backup::key).orElse(null),
                run.backup().map(KeptDrills.Backup::revision).orElse(null),
                null,
                run.steps().stream().map(NodeDrillReports::step).toList(),
                run.recovery().map(Duration::toMillis).orElse(null),
                run.backup()
                        .map(backup -> Math.max(
                                0, Duration.between(backup.taken(), run.start()).toSeconds() + 1))
                        .orElse(null),
                run.report().orElse(null));
    }

    private static DrillRun.Step step(DrillStepResult step) {
        String facts = Fact.describe(step.facts(), ", ");
        return new DrillRun.Step(
                StatusText.truncate(step.claim(), MAX_WORD_LENGTH),
                CheckProcess.resultOf(step.verdict()),
                step.took().toMillis(),
                facts.isEmpty() ? null : StatusText.truncate(facts, MAX_WORD_LENGTH));
    }
}
