package dev.rekindle.kubectl.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A Kubernetes object as JSON. No model class drops the fields of another version. */
record ApiObject(ObjectKind kind, ObjectNode json) {
    ObjectId id() {
        return kind.named(text("/metadata/namespace"), name());
    }

    String name() {
        return text("/metadata/name");
    }

    boolean is(ObjectKind other) {
        return kind.equals(other);
    }

    /** Returns the value at a JSON pointer, or an empty string. */
    String text(String pointer) {
        return json.at(pointer).asText("");
    }

    Stream<JsonNode> items(String pointer) {
        return json.at(pointer).valueStream();
    }

    String label(String key) {
        return json.at("/metadata/labels").path(key).asText("");
    }

    String annotation(String key) {
        return json.at("/metadata/annotations").path(key).asText("");
    }

    Optional<JsonNode> condition(String type, String status) {
        return items("/status/conditions")
                .filter(one -> one.path("type").asText().equals(type)
                        && one.path("status").asText().equals(status))
                .findFirst();
    }

    boolean isDeleted() {
        return !text("/metadata/deletionTimestamp").isEmpty();
    }

    boolean isTerminal() {
        return json.at("/status/terminal").asBoolean();
    }

    /** Returns a changed copy. */
    ApiObject with(Consumer<ObjectNode> change) {
        ObjectNode copy = json.deepCopy();
        change.accept(copy);
        return new ApiObject(kind, copy);
    }

    ApiObject withoutMetadata(String field, String key) {
        return with(copy -> {
            if (copy.at("/metadata/" + field) instanceof ObjectNode map) {
                map.remove(key);
            }
        });
    }

    ApiObject withoutItems(String pointer, Predicate<JsonNode> unwanted) {
        return with(copy -> {
            if (copy.at(pointer) instanceof ArrayNode list) {
                list.removeIf(unwanted);
            }
        });
    }

    /** Returns a workload whose pods pull with this Secret, unless the name is empty. */
    ApiObject withPullSecret(String secret) {
        return secret.isEmpty()
                ? this
                : with(copy -> {
                    copy.withObject("/metadata/annotations").put("rekindle.dev/pull-secret", secret);
                    copy.withObject("/spec/template/spec")
                            .putArray("imagePullSecrets")
                            .addObject()
                            .put("name", secret);
                });
    }

    ApiObject withoutFinalizer(String finalizer) {
        return withoutItems("/metadata/finalizers", one -> one.asText().equals(finalizer));
    }
}
