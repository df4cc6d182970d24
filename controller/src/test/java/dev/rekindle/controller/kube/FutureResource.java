package dev.rekindle.controller.kube;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.api.schema.RekindleResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Simulates a resource of a later release: every field is set, and every enum has an unknown value.
 *
 * @param unknown the paths of the enum fields, such as {@code status.phase}, without list indexes
 */
public record FutureResource(ObjectNode json, SortedSet<String> unknown) {
    /** The value that no release has. */
    public static final String UNKNOWN_VALUE = "MadeUp";

    private static final ObjectMapper JSON = new ObjectMapper();

    public static FutureResource of(Class<? extends RekindleResource<?, ?>> type) {
        var resource = new FutureResource(JSON.createObjectNode(), new TreeSet<>());
        resource.json
                .put("apiVersion", HasMetadata.getApiVersion(type))
                .put("kind", HasMetadata.getKind(type))
                .putObject("metadata")
                .put("name", "later");
        Type[] parts = ((ParameterizedType) type.getGenericSuperclass()).getActualTypeArguments();
        resource.json.putPOJO("spec", resource.value("spec", parts[0]));
        if (parts[1] != Void.class) {
            resource.json.putPOJO("status", resource.value("status", parts[1]));
        }
        return new FutureResource(JSON.valueToTree(resource.json), resource.unknown);
    }

    private Object value(String field, Type type) {
        if (type instanceof ParameterizedType list && list.getRawType() == List.class) {
            return List.of(value(field, list.getActualTypeArguments()[0]));
        }
        if (!(type instanceof Class<?> plain)) {
            return Map.of();
        }
        if (plain.isEnum()) {
            unknown.add(field);
            return UNKNOWN_VALUE;
        }
        if (plain.isRecord()) {
            ObjectNode fields = JSON.createObjectNode();
            for (RecordComponent part : plain.getRecordComponents()) {
                fields.putPOJO(part.getName(), value(field + "." + part.getName(), part.getGenericType()));
            }
            return fields;
        }
        if (plain == Instant.class) {
            return "2026-11-27T03:16:00Z";
        }
        return plain == String.class ? "x" : plain == boolean.class || plain == Boolean.class ? true : (Object) 1;
    }
}
