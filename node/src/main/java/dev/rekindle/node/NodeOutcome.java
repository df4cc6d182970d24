package dev.rekindle.node;

import java.util.List;
import java.util.Map;

/**
 * What a node command has observed at its end.
 *
 * @param facts by names in camelCase, in order
 * @param remaining what the user has to do next
 * @param faults what does not work although the node is restored
 */
public record NodeOutcome(
        Result result, String summary, Map<String, String> facts, List<String> remaining, List<String> faults) {
    /** The names are stable. */
    public enum Result {
        RESTORED,
        REJOINED,
        UNDONE,
        WRITTEN,
        PLANNED,
        UNCHANGED
    }

    static final NodeOutcome DRY_RUN = of(Result.PLANNED, "dry run: nothing was stopped or changed");

    static NodeOutcome of(Result result, String summary) {
        return new NodeOutcome(result, summary, Map.of(), List.of(), List.of());
    }
}
