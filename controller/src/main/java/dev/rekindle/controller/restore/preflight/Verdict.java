package dev.rekindle.controller.restore.preflight;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.restore.target.TargetFacts;
import java.util.OptionalInt;

/** The result of a preflight. */
public sealed interface Verdict {

    /** The restore can start. */
    record Clear(PreflightReport report, ChosenSnapshot snapshot, TargetFacts target) implements Verdict {}

    /**
     * All obstacles are temporary; run the preflight again later.
     *
     * @param queuePosition the number of restores ahead of this one; empty if it waits for something else
     */
    record Waiting(Reason reason, String message, OptionalInt queuePosition) implements Verdict {}

    /** At least one obstacle needs action from the user. */
    record Refused(PreflightReport report) implements Verdict {}
}
