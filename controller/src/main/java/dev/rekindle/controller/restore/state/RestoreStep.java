package dev.rekindle.controller.restore.state;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.status.ProblemException;

/** One step of a restore. Every reconcile runs it again, so it must be idempotent and work from live state. */
@FunctionalInterface
public interface RestoreStep {
    StepResult run(RestoreContext context) throws ProblemException, InterruptedException;

    /** The outcome of running a step once. */
    sealed interface StepResult {

        /** The step's goal is reached, and the next step may run. */
        record Done() implements StepResult {}

        /** The status must be written before anything acts on it. The steps then start over from live state. */
        record Again() implements StepResult {}

        /** The goal is not reached yet, but time or the user can change that. */
        record Wait(Reason reason, String message) implements StepResult {}

        /** The goal cannot be reached, and the restore ends. */
        record Failed(Reason reason, String message) implements StepResult {}
    }
}
