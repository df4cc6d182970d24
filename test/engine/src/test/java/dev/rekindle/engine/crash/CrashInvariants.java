package dev.rekindle.engine.crash;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Predicate;

/** The invariants of a restore under any fault. */
final class CrashInvariants {
    private CrashInvariants() {}

    /** Asserts every invariant for every run, and lists the runs that violate one. */
    static void assertHold(SweepSummary summary, InitialVolume situation) {
        var outcomes = summary.outcomes();
        var before = situation.oldData().isPresent() ? VisibleData.OLD : VisibleData.NOTHING;

        assertThat(outcomes).as("runs with a fault").isNotEmpty();
        none(
                outcomes,
                "left partial data at the final path",
                run -> run.afterFault().visible() == VisibleData.PARTIAL);
        none(outcomes, "claimed success without restoring the data", FaultOutcome::reportedFalseSuccess);
        none(outcomes, "did not complete when run again", run -> run.recovery() != Recovery.DONE);
        none(
                outcomes,
                "ended in a member that fails verification",
                run -> run.afterRerun().boot() != BootResult.VERIFIED);
        none(
                outcomes,
                "left a complete member that fails verification",
                run -> run.afterFault().visible() == VisibleData.NEW
                        && run.afterFault().boot() != BootResult.VERIFIED);
        none(
                outcomes,
                "left more than one staging directory",
                run -> run.afterFault().stagings() > 1);
        none(
                outcomes,
                "did not delete the staging directory",
                run -> run.afterRerun().stagings() > 0);
        if (before == VisibleData.OLD) {
            none(
                    outcomes,
                    "lost the old data",
                    run -> run.afterFault().archives() < 1 || run.afterRerun().archives() < 1);
            none(
                    outcomes,
                    "copied the old data",
                    run -> run.afterFault().archives() > 1 || run.afterRerun().archives() > 1);
        }
    }

    private static void none(List<FaultOutcome> outcomes, String offence, Predicate<FaultOutcome> offends) {
        assertThat(outcomes.stream().filter(offends).toList())
                .as("runs that " + offence)
                .isEmpty();
    }
}
