package dev.rekindle.controller.events;

import dev.rekindle.api.Condition;
import dev.rekindle.controller.status.Conditions;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Allows ten Events per resource and hour, and reserves the last for Ready or Stalled. A flapping resource still shows
 * its state in its status. Thread-safe.
 */
final class Budget {
    private static final int MOST = 10;
    private static final Duration WINDOW = Duration.ofHours(1);
    private static final int MOST_RESOURCES = 10_000;

    private final Map<String, Spent> spent = new LinkedHashMap<>();

    private record Spent(Instant since, int events) {}

    /** Returns whether another Event may be written, and counts it if so. */
    synchronized boolean allows(String uid, List<Condition> conditions, Instant now) {
        Spent before = spent.getOrDefault(uid, new Spent(now, 0));
        Spent current = before.since().plus(WINDOW).isAfter(now) ? before : new Spent(now, 0);
        boolean ends = Conditions.holding(conditions)
                .filter(condition -> !condition.type().equals(Condition.RECONCILING))
                .isPresent();
        if (current.events() >= (ends ? MOST : MOST - 1)) {
            return false;
        }
        spent.put(uid, new Spent(current.since(), current.events() + 1));
        if (spent.size() > MOST_RESOURCES) {
            spent.remove(spent.keySet().iterator().next());
        }
        return true;
    }
}
