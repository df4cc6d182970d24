package dev.rekindle.drill;

import dev.rekindle.drill.check.Fact;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The definition of a drill step.
 *
 * @param claim what a successful step shows, as a sentence without a full stop
 * @param when whether it also runs after a failure
 * @param applies whether the report has this step at all; asked after the earlier steps
 */
record DrillStep(String claim, Action action, When when, BooleanSupplier applies) {
    DrillStep(String claim, Action action, When when) {
        this(claim, action, when, () -> true);
    }

    /** Creates a step that depends on all earlier steps. */
    DrillStep(String claim, Action action) {
        this(claim, action, When.AFTER_SUCCESS);
    }

    enum When {
        /** Runs only if all earlier steps passed. */
        AFTER_SUCCESS,
        /** Runs even after a failure. */
        ALWAYS
    }

    /** Runs the step and returns its facts. Throws if the check fails. */
    @FunctionalInterface
    interface Action {
        List<Fact> run() throws Exception;
    }
}
