package dev.rekindle.drill.check;

import static java.util.Objects.requireNonNull;

/** A named value in the drill report. The name is also its JSON field, so it must not change. */
public record Fact(String name, String value) {
    public Fact {
        requireNonNull(name);
        requireNonNull(value);
    }
}
