package dev.rekindle.node;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Collects what the last step of a node command observes. */
final class NodeReport {
    private final Map<String, String> facts = new LinkedHashMap<>();
    private final List<String> remaining = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();

    void fact(String name, String value) {
        facts.put(name, value);
    }

    /** Adds something that the user has to do. A command comes last, after a colon. */
    void step(String text) {
        remaining.add(text);
    }

    /** Adds a part of the cluster that does not work. */
    void fault(String text) {
        faults.add(text);
    }

    /** @param observed what works in any case */
    NodeOutcome outcome(NodeOutcome.Result result, String observed) {
        String summary = faults.isEmpty()
                ? result.name().toLowerCase(Locale.ROOT) + ": " + observed
                : observed + ", but the cluster does not work yet";
        return new NodeOutcome(result, summary, facts, remaining, faults);
    }
}
