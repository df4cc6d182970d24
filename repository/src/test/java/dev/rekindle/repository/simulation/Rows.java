package dev.rekindle.repository.simulation;

import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The simulated content of snapshots and changes: a line {@code key=value} for a write, and {@code key=} for a deletion. */
final class Rows {
    private Rows() {}

    static String between(Map<String, String> before, Map<String, String> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(before.get(key), after.get(key)))
                .map(key -> key + "=" + after.getOrDefault(key, ""))
                .collect(Collectors.joining("\n"));
    }

    static void apply(String rows, Map<String, String> keys) {
        for (String row : rows.split("\n", -1)) {
            int split = row.indexOf('=');
            if (row.endsWith("=")) {
                keys.remove(row.substring(0, split));
            } else if (split > 0) {
                keys.put(row.substring(0, split), row.substring(split + 1));
            }
        }
    }
}
