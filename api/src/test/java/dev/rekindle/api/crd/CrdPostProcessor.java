package dev.rekindle.api.crd;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.api.schema.Formats;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.client.CustomResource;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Applies Kubernetes API conventions to a generated CRD: list types, integer formats, a required {@code spec},
 * descriptions of standard fields, CEL rules instead of patterns, and no duplicate rules. Rejects unbounded strings and
 * lists, because the cost of CEL rules depends on their limits.
 */
final class CrdPostProcessor {
    /** Lists that are merged by a key of their items. */
    private static final Map<String, String> KEYS = Map.of(
            "conditions", "type",
            "verification", "layer",
            "attempts", "number",
            "copies", "destination",
            "roles", "pod",
            "findings", "check");

    /** Lists without duplicates. */
    private static final List<String> SETS =
            List.of("urls", "podNames", "names", "recipients", "trustedKeys", "alarms", "copies");

    private static final int MAX_ENTRIES = 64;
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final Class<? extends CustomResource<?, ?>> kind;

    CrdPostProcessor(Class<? extends CustomResource<?, ?>> kind) {
        this.kind = kind;
    }

    /** Changes the tree, and returns it. */
    ObjectNode apply(ObjectNode definition) {
        // Pruning a CRD deletes all its objects, and an EtcdBackup may take its snapshot with it.
        definition
                .withObject("/metadata/annotations")
                .put("argocd.argoproj.io/sync-options", "Prune=false,Delete=false")
                .put("kustomize.toolkit.fluxcd.io/prune", "disabled");
        ObjectNode version = (ObjectNode) definition.at("/spec/versions/0");
        ObjectNode root = (ObjectNode) version.at("/schema/openAPIV3Schema");
        ObjectNode properties = (ObjectNode) root.get("properties");
        Type[] parts = ((ParameterizedType) kind.getGenericSuperclass()).getActualTypeArguments();
        schema("spec", (ObjectNode) properties.get("spec"), parts[0]);
        describe(properties.get("spec"), "The desired state.");
        if (parts[1] == Void.class) {
            properties.remove("status");
            version.remove("subresources");
        } else {
            schema("status", (ObjectNode) properties.get("status"), parts[1]);
            describe(properties.get("status"), "The observed state. Only Rekindle writes it.");
        }
        properties
                .putObject("apiVersion")
                .put("type", "string")
                .put(
                        "description",
                        "Group and version. Example: "
                                + definition.at("/spec/group").asText() + "/"
                                + version.get("name").asText() + ".");
        properties
                .putObject("kind")
                .put("type", "string")
                .put(
                        "description",
                        "Example: " + definition.at("/spec/names/kind").asText() + ".");
        properties.putObject("metadata").put("type", "object");
        root.putArray("required").add("spec");
        root.put(
                "description",
                Objects.requireNonNull(kind.getAnnotation(JsonClassDescription.class))
                        .value());
        deduplicateRules(root);
        columns(version);
        return definition;
    }

    private static void describe(JsonNode part, String description) {
        ((ObjectNode) part).put("description", description);
    }

    private void schema(String name, ObjectNode schema, Type type) {
        patternToRule(name, schema);
        deduplicateRules(schema);
        wholeNumbers(schema);
        switch (schema.path("type").asText()) {
            case "object" -> object(name, schema, type);
            case "array" -> list(name, schema, type);
            case "integer" -> schema.put("format", type == int.class || type == Integer.class ? "int32" : "int64");
            case "string" -> text(name, schema);
            default -> {}
        }
    }

    private void object(String name, ObjectNode schema, Type type) {
        if (schema.path("x-kubernetes-preserve-unknown-fields").asBoolean()) {
            schema.remove("additionalProperties");
            return;
        }
        if (type instanceof ParameterizedType map) {
            schema.put("maxProperties", MAX_ENTRIES);
            schema(name, (ObjectNode) schema.get("additionalProperties"), map.getActualTypeArguments()[1]);
            return;
        }
        for (RecordComponent component : ((Class<?>) type).getRecordComponents()) {
            // A field that @SchemaSwap removes from this CRD has no schema.
            if (schema.at("/properties/" + component.getName()) instanceof ObjectNode property) {
                schema(component.getName(), property, component.getGenericType());
            }
        }
    }

    private void list(String name, ObjectNode schema, Type type) {
        requireLimit(name, schema, "maxItems");
        ObjectNode items = (ObjectNode) schema.get("items");
        schema(name, items, ((ParameterizedType) type).getActualTypeArguments()[0]);
        String key = KEYS.getOrDefault(name, items.at("/properties").has("pod") ? "pod" : "id");
        // A pod can have several archives.
        if (items.at("/properties").has(key) && !name.equals("archives")) {
            schema.put("x-kubernetes-list-type", "map")
                    .putArray("x-kubernetes-list-map-keys")
                    .add(key);
        } else {
            schema.put("x-kubernetes-list-type", SETS.contains(name) ? "set" : "atomic");
        }
    }

    private void text(String name, ObjectNode schema) {
        if (!schema.has("enum") && !schema.path("format").asText().equals("date-time")) {
            requireLimit(name, schema, "maxLength");
        }
    }

    private void requireLimit(String name, ObjectNode schema, String limit) {
        if (!schema.has(limit)) {
            throw new IllegalStateException(
                    kind.getSimpleName() + ": " + name + " has no " + limit + "; give it @Size");
        }
    }

    /** Replaces a pattern with a rule, which can have a readable message. */
    private static void patternToRule(String name, ObjectNode schema) {
        JsonNode pattern = schema.remove("pattern");
        if (pattern == null) {
            return;
        }
        String meaning = Formats.MEANINGS.get(pattern.asText());
        if (meaning == null || pattern.asText().contains("'")) {
            throw new IllegalStateException(name + " has a pattern that is not in Formats: " + pattern);
        }
        ArrayNode rules = NODES.arrayNode();
        rules.addObject()
                .put("rule", "self.matches(r'" + pattern.asText() + "')")
                .put("message", "must be " + meaning)
                .put("reason", "FieldValueInvalid");
        schema.path("x-kubernetes-validations").forEach(rules::add);
        schema.set("x-kubernetes-validations", rules);
    }

    /** Removes duplicates: the generator finds a record component's annotation on both its field and its accessor. */
    private static void deduplicateRules(ObjectNode schema) {
        if (schema.has("x-kubernetes-validations")) {
            var once = new LinkedHashSet<JsonNode>();
            schema.get("x-kubernetes-validations").forEach(once::add);
            schema.putArray("x-kubernetes-validations").addAll(once);
        }
    }

    private static void wholeNumbers(ObjectNode schema) {
        for (String bound : List.of("minimum", "maximum")) {
            if (schema.has(bound)) {
                schema.put(bound, schema.get(bound).longValue());
            }
        }
    }

    /** Restores the declared order of the columns, which the generator sorts. Omits the default priority 0. */
    private void columns(ObjectNode version) {
        JsonNode sorted = version.path("additionalPrinterColumns");
        ArrayNode columns = NODES.arrayNode();
        for (var wanted : kind.getAnnotationsByType(AdditionalPrinterColumn.class)) {
            for (JsonNode column : sorted) {
                if (column.path("name").asText().equals(wanted.name())) {
                    columns.add(column);
                }
            }
        }
        columns.forEach(column -> {
            if (column.path("priority").asInt() == 0) {
                ((ObjectNode) column).remove("priority");
            }
        });
        if (!columns.isEmpty()) {
            version.set("additionalPrinterColumns", columns);
        }
    }
}
