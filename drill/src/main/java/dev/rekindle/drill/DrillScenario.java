package dev.rekindle.drill;

import dev.rekindle.drill.check.DamageResult;
import dev.rekindle.drill.check.DrillStep;
import dev.rekindle.drill.check.Fact;
import java.util.List;

/** A drill's steps and the measurements they collect. Closing it deletes everything it created. */
public interface DrillScenario extends AutoCloseable {
    /** Returns the title for the report. */
    String subject();

    /** Returns the steps in order. Each depends on the earlier ones. */
    List<DrillStep> steps();

    /** Returns the results of the damage checks so far. */
    List<DamageResult> refusals();

    /** Returns the key figures. */
    List<Fact> headlines();

    /** Returns the values that identify the tested snapshot. */
    List<Fact> identity();

    /** Returns what the selection of the backup skipped or doubts. */
    default List<String> warnings() {
        return List.of();
    }

    @Override
    void close();
}
