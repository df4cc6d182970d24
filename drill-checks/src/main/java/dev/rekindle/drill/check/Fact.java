package dev.rekindle.drill.check;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.stream.Collectors;

/** A named value in the drill report. The name is also its JSON field, so it must not change. */
public record Fact(String name, String value) {
    public Fact {
        requireNonNull(name);
        requireNonNull(value);
    }

    /** Joins facts for one line of text. */
    public static String describe(List<Fact> facts, String separator) {
        return facts.stream().map(fact -> fact.name + " " + fact.value).collect(Collectors.joining(separator));
    }
}
