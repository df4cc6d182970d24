package dev.rekindle.drill.check;

import static java.util.Objects.requireNonNull;

import dev.rekindle.common.process.ExitCode;
import java.time.Duration;
import java.util.List;

/**
 * The result of a drill step.
 *
 * @param claim what the step shows, as a sentence without a full stop
 * @param message the cause of a failure and the next step, or empty
 * @param exitCode the exit code that this result causes
 */
public record DrillStepResult(
        String claim, DrillVerdict verdict, Duration took, List<Fact> facts, String message, ExitCode exitCode) {
    public DrillStepResult {
        requireNonNull(claim);
        requireNonNull(verdict);
        requireNonNull(took);
        facts = List.copyOf(facts);
        requireNonNull(message);
        if ((verdict == DrillVerdict.FAILED) == (exitCode == ExitCode.DONE)) {
            throw new IllegalArgumentException(verdict + " with exit code " + exitCode);
        }
    }

    /** Creates the result of a step that was skipped after an earlier failure. */
    public static DrillStepResult notReached(String claim) {
        return new DrillStepResult(
                claim, DrillVerdict.NOT_REACHED, Duration.ZERO, List.of(), "not reached", ExitCode.DONE);
    }

    public boolean verified() {
        return verdict == DrillVerdict.PROVED;
    }
}
