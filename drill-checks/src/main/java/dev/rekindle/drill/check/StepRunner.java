package dev.rekindle.drill.check;

import dev.rekindle.common.process.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Runs a drill's steps. After a failure, those that depend on it are reported as not reached. */
public final class StepRunner {
    /** Why a step failed. */
    public record Failure(String message, ExitCode exitCode) {}

    /** Describes an exception that kept a check from running, in the words of the program. */
    public interface Errors {
        Failure describe(Exception e) throws InterruptedException;
    }

    private StepRunner() {}

    /** Returns the results of the steps that apply. The listener receives each as soon as its step ends. */
    public static List<DrillStepResult> run(List<DrillStep> steps, Errors errors, Consumer<DrillStepResult> listener)
            throws InterruptedException {
        var results = new ArrayList<DrillStepResult>();
        for (DrillStep step : steps) {
            if (step.applies().getAsBoolean()) {
                boolean due =
                        step.when() == DrillStep.When.ALWAYS || results.stream().allMatch(DrillStepResult::verified);
                results.add(due ? run(step, errors) : DrillStepResult.notReached(step.claim()));
                listener.accept(results.getLast());
            }
        }
        return results;
    }

    private static DrillStepResult run(DrillStep step, Errors errors) throws InterruptedException {
        long before = System.nanoTime();
        try {
            List<Fact> facts = step.action().run();
            return new DrillStepResult(step.claim(), DrillVerdict.PROVED, since(before), facts, "", ExitCode.DONE);
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            // Record every failure, so that a drill that breaks still produces a report.
            Failure failure = e instanceof CheckFailedException
                    ? new Failure(String.valueOf(e.getMessage()), ExitCode.SNAPSHOT)
                    : errors.describe(e);
            return new DrillStepResult(
                    step.claim(), DrillVerdict.FAILED, since(before), List.of(), failure.message(), failure.exitCode());
        }
    }

    private static Duration since(long before) {
        return Duration.ofNanos(System.nanoTime() - before);
    }
}
