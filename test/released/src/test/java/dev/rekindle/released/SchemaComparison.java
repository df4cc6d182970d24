package dev.rekindle.released;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares the OpenAPI schema of a released CRD with the current one. Every object that was valid must stay valid and
 * keep its meaning. New fields are allowed. New values of a released enum are not, because the released controller
 * cannot read them.
 */
final class SchemaComparison {
    private static final Set<String> LOWER_LIMITS = Set.of("minimum", "minLength", "minItems", "minProperties");
    private static final Set<String> UPPER_LIMITS = Set.of("maximum", "maxLength", "maxItems", "maxProperties");

    /** Keywords that are compared separately or do not affect objects. */
    private static final Set<String> SPECIAL_KEYWORDS = Set.of(
            "properties",
            "items",
            "additionalProperties",
            "required",
            "enum",
            "x-kubernetes-validations",
            "description");

    private final Map<String, String> allowedRules;
    private final List<String> problems = new ArrayList<>();

    private SchemaComparison(Map<String, String> allowedRules) {
        this.allowedRules = allowedRules;
    }

    /**
     * Returns the schema changes that break objects of the release.
     *
     * @param path of the schema, for messages
     * @param allowedRules CEL rules added since, each with the reason why it rejects no released object
     */
    static List<String> problems(String path, JsonNode released, JsonNode current, Map<String, String> allowedRules) {
        var comparison = new SchemaComparison(allowedRules);
        comparison.compare(path, released, current);
        return comparison.problems;
    }

    private void compare(String path, JsonNode released, JsonNode current) {
        fields(path, released, current);
        values(path, released, current);
        rules(path, released, current);
        var keywords = new TreeSet<String>();
        released.fieldNames().forEachRemaining(keywords::add);
        current.fieldNames().forEachRemaining(keywords::add);
        keywords.removeAll(SPECIAL_KEYWORDS);
        keywords.forEach(keyword -> plain(path, keyword, released.path(keyword), current.path(keyword)));
        for (String part : List.of("items", "additionalProperties")) {
            if (released.path(part).isObject()) {
                compare(path + (part.equals("items") ? "[]" : "{}"), released.path(part), current.path(part));
            }
        }
    }

    private void fields(String path, JsonNode released, JsonNode current) {
        for (Map.Entry<String, JsonNode> field : released.path("properties").properties()) {
            JsonNode now = current.path("properties").path(field.getKey());
            String name = path + "." + field.getKey();
            if (now.isMissingNode()) {
                problems.add(name + " is gone; the API server drops it from objects that have it");
            } else {
                compare(name, field.getValue(), now);
            }
        }
        Set<String> required = words(current.path("required"));
        required.removeAll(words(released.path("required")));
        required.forEach(name -> problems.add(path + "." + name + " is required now; released objects may lack it"));
    }

    private void values(String path, JsonNode released, JsonNode current) {
        if (released.path("enum").isEmpty() != current.path("enum").isEmpty()) {
            problems.add(path + " has " + (current.path("enum").isEmpty() ? "no" : "an") + " enum now");
            return;
        }
        Set<String> gone = words(released.path("enum"));
        gone.removeAll(words(current.path("enum")));
        gone.forEach(value -> problems.add(path + " does not take " + value + " any more"));
        Set<String> added = words(current.path("enum"));
        added.removeAll(words(released.path("enum")));
        added.forEach(value -> problems.add(path + " has the new value " + value
                + "; a released controller cannot start beside an object that has it. Say what is new in a new field"));
    }

    private void rules(String path, JsonNode released, JsonNode current) {
        Set<String> added = rules(current);
        added.removeAll(rules(released));
        added.removeAll(allowedRules.keySet());
        added.forEach(rule -> problems.add(path + " has a new or changed rule, which may refuse released objects: "
                + rule + ". If it refuses none, add it to DefinitionsTest.ALLOWED_RULES with the reason"));
    }

    private void plain(String path, String keyword, JsonNode released, JsonNode current) {
        if (current.isMissingNode() && (LOWER_LIMITS.contains(keyword) || UPPER_LIMITS.contains(keyword))) {
            return;
        }
        boolean same = switch (keyword) {
            case String limit
            when LOWER_LIMITS.contains(limit) -> !released.isMissingNode() && current.asDouble() <= released.asDouble();
            case String limit
            when UPPER_LIMITS.contains(limit) -> !released.isMissingNode() && current.asDouble() >= released.asDouble();
            default -> current.equals(released);
        };
        if (!same) {
            problems.add(path + " has " + said(keyword, current) + "; released was " + said(keyword, released));
        }
    }

    private static String said(String keyword, JsonNode value) {
        return value.isMissingNode() ? "no " + keyword : keyword + " " + value;
    }

    private static Set<String> words(JsonNode values) {
        var words = new TreeSet<String>();
        values.forEach(value -> words.add(value.asText()));
        return words;
    }

    private static Set<String> rules(JsonNode schema) {
        return new TreeSet<>(schema.path("x-kubernetes-validations").findValuesAsText("rule"));
    }
}
