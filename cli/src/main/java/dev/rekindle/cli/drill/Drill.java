package dev.rekindle.cli.drill;

import dev.rekindle.cli.failure.Complaint;
import dev.rekindle.cli.failure.Diagnosis;
import dev.rekindle.localize.failure.ExitCode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs the steps of a {@link Story} and records their results. After the first failure only cleanup steps run, and the
 * rest are reported as not reached.
 */
final class Drill {
    private final Story story;
    private final InstantSource clock;
    private final Consumer<Step> audience;

    /** @param audience receives each result as soon as the step finishes */
    Drill(Story story, InstantSource clock, Consumer<Step> audience) {
        this.story = story;
        this.clock = clock;
        this.audience = audience;
    }

    DrillReport play() throws InterruptedException {
        Instant started = clock.instant();
        long before = System.nanoTime();
        List<Step> steps = new ArrayList<>();
        boolean going = true;
        for (Scene scene : story.scenes()) {
            boolean due = going || scene.when() == Scene.When.ALWAYS;
            Step step = due ? play(scene) : Step.notReached(scene.claim());
            going = going && step.proved();
            steps.add(step);
            audience.accept(step);
        }
        Duration took = Duration.ofNanos(System.nanoTime() - before);
        return new DrillReport(
                story.subject(), started, took, steps, story.refusals(), story.headlines(), story.identity());
    }

    private static Step play(Scene scene) throws InterruptedException {
        long before = System.nanoTime();
        try {
            List<Fact> facts = scene.action().play();
            return new Step(scene.claim(), Verdict.PROVED, since(before), facts, "", ExitCode.DONE);
        } catch (InterruptedException e) {
            throw e;
        } catch (ClaimFailedException e) {
            return failed(scene, before, String.valueOf(e.getMessage()), ExitCode.SNAPSHOT);
        } catch (Exception e) {
            // Record every failure, so that a drill that breaks still produces a report.
            Complaint complaint = Diagnosis.of(e);
            if (complaint.isInterruption()) {
                throw interrupted(e);
            }
            return failed(scene, before, complaint.toText().strip(), complaint.exitCode());
        }
    }

    /** Wraps the exception with which a store or etcd client reported an interrupt. */
    static InterruptedException interrupted(Exception cause) {
        var interrupted = new InterruptedException("the drill was interrupted");
        interrupted.initCause(cause);
        return interrupted;
    }

    private static Step failed(Scene scene, long before, String message, ExitCode exitCode) {
        return new Step(scene.claim(), Verdict.FAILED, since(before), List.of(), message, exitCode);
    }

    private static Duration since(long before) {
        return Duration.ofNanos(System.nanoTime() - before);
    }
}
