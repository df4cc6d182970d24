package dev.rekindle.drill.check;

import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The definition of a drill step.
 *
 * @param claim what a successful step shows, as a sentence without a full stop
 * @param when whether it also runs after a failure
 * @param applies whether the report has this step at all; asked after the earlier steps
 */
public record DrillStep(String claim, Action action, When when, BooleanSupplier applies) {
    public DrillStep(String claim, Action action, When when) {
        this(claim, action, when, () -> true);
    }

    /** Creates a step that depends on all earlier steps. */
    public DrillStep(String claim, Action action) {
        this(claim, action, When.AFTER_SUCCESS);
    }

    public enum When {
        /** Runs only if all earlier steps passed. */
        AFTER_SUCCESS,
        /** Runs even after a failure. */
        ALWAYS
    }

    /** Runs the step and returns its facts. Throws if the check fails. */
    @FunctionalInterface
    public interface Action {
        List<Fact> run() throws Exception;
    }
}
