package dev.rekindle.drill;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.drill.check.CheckFailedException;
import dev.rekindle.drill.check.DrillReport;
import dev.rekindle.drill.check.DrillStepResult;
import dev.rekindle.drill.check.DrillVerdict;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs the steps of a {@link DrillScenario} and records their results. After the first failure only cleanup steps run, and the
 * rest are reported as not reached.
 */
public final class Drill {
    private final DrillScenario scenario;
    private final InstantSource clock;
    private final Consumer<DrillStepResult> listener;

    /** @param listener receives each result as soon as the step finishes */
    public Drill(DrillScenario scenario, InstantSource clock, Consumer<DrillStepResult> listener) {
        this.scenario = scenario;
        this.clock = clock;
        this.listener = listener;
    }

    public DrillReport run() throws InterruptedException {
        Instant started = clock.instant();
        long before = System.nanoTime();
        List<DrillStepResult> steps = new ArrayList<>();
        boolean passing = true;
        for (DrillStep definition : scenario.steps()) {
            if (!definition.applies().getAsBoolean()) {
                continue;
            }
            boolean due = passing || definition.when() == DrillStep.When.ALWAYS;
            DrillStepResult step = due ? run(definition) : DrillStepResult.notReached(definition.claim());
            passing = passing && step.verified();
            steps.add(step);
            listener.accept(step);
        }
        Duration took = Duration.ofNanos(System.nanoTime() - before);
        return new DrillReport(
                scenario.subject(),
                started,
                took,
                steps,
                scenario.refusals(),
                scenario.headlines(),
                scenario.identity());
    }

    private static DrillStepResult run(DrillStep definition) throws InterruptedException {
        long before = System.nanoTime();
        try {
            List<Fact> facts = definition.action().run();
            return new DrillStepResult(
                    definition.claim(), DrillVerdict.PROVED, since(before), facts, "", ExitCode.DONE);
        } catch (InterruptedException e) {
            throw e;
        } catch (CheckFailedException e) {
            return failed(definition, before, String.valueOf(e.getMessage()), ExitCode.SNAPSHOT);
        } catch (Exception e) {
            // Record every failure, so that a drill that breaks still produces a report.
            ErrorReport error = ErrorReports.of(e);
            if (error.isInterruption()) {
                throw interrupted(e);
            }
            return failed(definition, before, error.toText().strip(), error.exitCode());
        }
    }

    /** Wraps the exception with which a store or etcd client reported an interrupt. */
    static InterruptedException interrupted(Exception cause) {
        var interrupted = new InterruptedException("the drill was interrupted");
        interrupted.initCause(cause);
        return interrupted;
    }

    private static DrillStepResult failed(DrillStep definition, long before, String message, ExitCode exitCode) {
        return new DrillStepResult(
                definition.claim(), DrillVerdict.FAILED, since(before), List.of(), message, exitCode);
    }

    private static Duration since(long before) {
        return Duration.ofNanos(System.nanoTime() - before);
    }
}
