package dev.rekindle.engine.crash;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Predicate;

/** The invariants of a restore under any fault. */
final class Promises {
    private Promises() {}

    /** Asserts every invariant for every run, and lists the runs that violate one. */
    static void assertKept(Tally tally, Situation situation) {
        var outcomes = tally.outcomes();
        var before = situation.oldData().isPresent() ? Visible.OLD : Visible.NOTHING;

        assertThat(outcomes).as("runs with a fault").isNotEmpty();
        none(outcomes, "left partial data at the final path", run -> run.left().visible() == Visible.PARTIAL);
        none(outcomes, "claimed success without restoring the data", Outcome::liedAboutSuccess);
        none(outcomes, "did not complete when run again", run -> run.recovery() != Recovery.DONE);
        none(
                outcomes,
                "ended in a member that fails verification",
                run -> run.end().boot() != Boot.PROVED);
        none(
                outcomes,
                "left a complete member that fails verification",
                run -> run.left().visible() == Visible.NEW && run.left().boot() != Boot.PROVED);
        none(outcomes, "left more than one staging directory", run -> run.left().stagings() > 1);
        none(outcomes, "did not delete the staging directory", run -> run.end().stagings() > 0);
        if (before == Visible.OLD) {
            none(
                    outcomes,
                    "lost the old data",
                    run -> run.left().archives() < 1 || run.end().archives() < 1);
            none(
                    outcomes,
                    "copied the old data",
                    run -> run.left().archives() > 1 || run.end().archives() > 1);
        }
    }

    private static void none(List<Outcome> outcomes, String offence, Predicate<Outcome> offends) {
        assertThat(outcomes.stream().filter(offends).toList())
                .as("runs that " + offence)
                .isEmpty();
    }
}
