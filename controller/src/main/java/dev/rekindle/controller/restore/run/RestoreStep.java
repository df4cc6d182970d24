package dev.rekindle.controller.restore.run;

import dev.rekindle.controller.status.ProblemException;

/** One step of a restore. Every reconcile runs it again, so it must be idempotent and work from live state. */
@FunctionalInterface
interface RestoreStep {
    StepResult run(Run context) throws ProblemException, InterruptedException;
}
