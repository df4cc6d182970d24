package dev.rekindle.cli.drill;

import static java.util.Objects.requireNonNull;

import dev.rekindle.localize.failure.ExitCode;
import java.time.Duration;
import java.util.List;

/**
 * The result of a drill step.
 *
 * @param claim what the step shows, as a sentence without a full stop
 * @param message the cause of a failure and the next step, or empty
 * @param exitCode the exit code that this result causes
 */
public record Step(String claim, Verdict verdict, Duration took, List<Fact> facts, String message, ExitCode exitCode) {
    public Step {
        requireNonNull(claim);
        requireNonNull(verdict);
        requireNonNull(took);
        facts = List.copyOf(facts);
        requireNonNull(message);
        if ((verdict == Verdict.FAILED) == (exitCode == ExitCode.DONE)) {
            throw new IllegalArgumentException(verdict + " with exit code " + exitCode);
        }
    }

    /** Creates the result of a step that was skipped after an earlier failure. */
    static Step notReached(String claim) {
        return new Step(claim, Verdict.NOT_REACHED, Duration.ZERO, List.of(), "not reached", ExitCode.DONE);
    }

    boolean proved() {
        return verdict == Verdict.PROVED;
    }
}
