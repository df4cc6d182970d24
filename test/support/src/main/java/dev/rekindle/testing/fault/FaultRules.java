package dev.rekindle.testing.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rules of a fault server and their counters. Thread-safe. */
final class FaultRules {
    private final List<Rule> rules = new ArrayList<>();
    private long struck;

    synchronized void add(RequestMatch match, Fault fault) {
        rules.add(new Rule(match, fault));
    }

    synchronized void clear() {
        rules.clear();
        struck = 0;
    }

    synchronized long struck() {
        return struck;
    }

    /** Counts the request in every matching rule and returns the fault of the first that is due. */
    synchronized Optional<Fault> nextFault(RecordedRequest request) {
        List<Fault> turns = rules.stream()
                .filter(rule -> rule.match.matchesPattern(request))
                .filter(Rule::isTurn)
                .map(rule -> rule.fault)
                .toList();
        if (turns.isEmpty()) {
            return Optional.empty();
        }
        struck++;
        return Optional.of(turns.getFirst());
    }

    private static final class Rule {
        private final RequestMatch match;
        private final Fault fault;
        private long seen;

        Rule(RequestMatch match, Fault fault) {
            this.match = match;
            this.fault = fault;
        }

        boolean isTurn() {
            seen++;
            return match.hasTurn(seen);
        }
    }
}
