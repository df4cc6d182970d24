package dev.rekindle.released;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Finds the content of a released JSON document that a later one lacks. Additions are ignored. */
final class JsonComparison {
    private final Set<String> variable;

    private JsonComparison(Set<String> variable) {
        this.variable = variable;
    }

    /** Returns the fields that are missing or have another value or type. */
    static List<String> losses(JsonNode released, JsonNode current) {
        return losses(released, current, Set.of());
    }

    /**
     * Returns the fields that are missing or changed.
     *
     * @param variable fields whose values, including nested ones, may differ; their types may not
     */
    static List<String> losses(JsonNode released, JsonNode current, Set<String> variable) {
        return new JsonComparison(variable).compare("", released, current, false);
    }

    private List<String> compare(String path, JsonNode released, JsonNode current, boolean typeOnly) {
        String name = path.isEmpty() ? "all of it" : path;
        if (current.isMissingNode()) {
            return List.of(name + " is gone; it was " + released);
        }
        if (released.isNull() && typeOnly) {
            return List.of();
        }
        if (released.getNodeType() != current.getNodeType()) {
            return List.of(name + " was " + typed(released) + " and is " + typed(current));
        }
        if (released.isObject()) {
            var losses = new ArrayList<String>();
            for (Map.Entry<String, JsonNode> field : released.properties()) {
                losses.addAll(compare(
                        path.isEmpty() ? field.getKey() : path + "." + field.getKey(),
                        field.getValue(),
                        current.path(field.getKey()),
                        typeOnly || variable.contains(field.getKey())));
            }
            return losses;
        }
        if (released.isArray()) {
            return compareItems(path, released, current, typeOnly);
        }
        return typeOnly || released.equals(current)
                ? List.of()
                : List.of(name + " was " + released + " and is " + current);
    }

    /** Requires every released item; new items may appear between them. */
    private List<String> compareItems(String path, JsonNode released, JsonNode current, boolean typeOnly) {
        if (typeOnly && current.isEmpty()) {
            return List.of();
        }
        var losses = new ArrayList<String>();
        for (int i = 0; i < released.size(); i++) {
            String name = path + "[" + i + "]";
            List<String> closest = compare(name, released.get(i), current.path(i), typeOnly);
            for (JsonNode item : current) {
                List<String> found = closest.isEmpty() ? closest : compare(name, released.get(i), item, typeOnly);
                closest = found.size() < closest.size() ? found : closest;
            }
            losses.addAll(closest);
        }
        return losses;
    }

    private static String typed(JsonNode value) {
        return value.getNodeType().name().toLowerCase(Locale.ROOT) + " " + value;
    }
}
