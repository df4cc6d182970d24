package dev.rekindle.repository.simulation;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A property does not hold. */
public final class Violation extends AssertionError {
    private static final long serialVersionUID = 1L;

    private final String property;

    Violation(String property, Object... details) {
        super(property + Stream.of(details).map(detail -> "\n  " + detail).collect(Collectors.joining()));
        this.property = property;
    }

    static void require(boolean holds, String property, Object... details) {
        if (!holds) {
            throw new Violation(property, details);
        }
    }

    /** Returns what has to stay the same while a history shrinks. */
    public String property() {
        return property;
    }

    Violation about(String context) {
        return new Violation(property, context + String.valueOf(getMessage()).substring(property.length()));
    }
}
