package dev.rekindle.drill;

import dev.rekindle.drill.check.DrillReport;
import dev.rekindle.drill.check.DrillStepResult;
import dev.rekindle.drill.check.StepRunner;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;

/** Runs a {@link DrillScenario} on this machine. */
public final class Drill {
    private Drill() {}

    /** Returns the report. The listener receives each result as soon as its step ends. */
    public static DrillReport run(DrillScenario scenario, InstantSource clock, Consumer<DrillStepResult> listener)
            throws InterruptedException {
        Instant started = clock.instant();
        long before = System.nanoTime();
        List<DrillStepResult> steps = StepRunner.run(scenario.steps(), Drill::describe, listener);
        return new DrillReport(
                scenario.subject(),
                started,
                Duration.ofNanos(System.nanoTime() - before),
                steps,
                scenario.refusals(),
                scenario.headlines(),
                scenario.identity(),
                scenario.warnings());
    }

    private static StepRunner.Failure describe(Exception e) throws InterruptedException {
        ErrorReport error = ErrorReports.of(e);
        if (error.isInterruption()) {
            throw interrupted(e);
        }
        return new StepRunner.Failure(error.toText().strip(), error.exitCode());
    }

    /** Wraps the exception with which a store or etcd client reported an interrupt. */
    static InterruptedException interrupted(Exception cause) {
        var interrupted = new InterruptedException("the drill was interrupted");
        interrupted.initCause(cause);
        return interrupted;
    }
}
