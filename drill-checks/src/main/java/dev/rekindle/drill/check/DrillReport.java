package dev.rekindle.drill.check;

import static java.util.Objects.requireNonNull;

import dev.rekindle.common.process.ExitCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The results of a drill.
 *
 * @param subject what was tested: a temporary etcd or the user's snapshot
 * @param took the duration, excluding cleanup
 * @param refusals the result for each damaged snapshot
 * @param headlines key figures: recovery time, keys verified, damaged snapshots refused
 * @param identity sizes, hashes, revisions and versions that identify the snapshot
 * @param warnings what the selection of the backup skipped or doubts
 */
public record DrillReport(
        String subject,
        Instant started,
        Duration took,
        List<DrillStepResult> steps,
        List<DamageResult> refusals,
        List<Fact> headlines,
        List<Fact> identity,
        List<String> warnings) {

    public DrillReport {
        requireNonNull(subject);
        requireNonNull(started);
        requireNonNull(took);
        steps = List.copyOf(steps);
        refusals = List.copyOf(refusals);
        headlines = List.copyOf(headlines);
        identity = List.copyOf(identity);
        warnings = List.copyOf(warnings);
    }

    /** Returns true if there is at least one step, and all steps and damage checks passed. */
    public boolean verified() {
        return !steps.isEmpty()
                && steps.stream().allMatch(DrillStepResult::verified)
                && refusals.stream().allMatch(refusal -> refusal.verdict() == DrillVerdict.PROVED);
    }

    /** Returns the exit code of the first failed step. It is 0 only if everything passed. */
    public ExitCode exitCode() {
        return steps.stream()
                .map(DrillStepResult::exitCode)
                .filter(code -> code != ExitCode.DONE)
                .findFirst()
                .orElse(verified() ? ExitCode.DONE : ExitCode.SNAPSHOT);
    }

    /** Counts the damaged snapshots that were correctly refused. */
    public long refused() {
        return refusals.stream()
                .filter(refusal -> refusal.verdict() == DrillVerdict.PROVED)
                .count();
    }
}
