package dev.rekindle.kubectl.view;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A Kubernetes object as JSON. Absent fields read as empty, so objects of other releases are no error. */
record Resource(JsonNode json) {
    String text(String pointer) {
        return json.at(pointer).asText("");
    }

    boolean is(String pointer) {
        return json.at(pointer).asBoolean();
    }

    Optional<Instant> time(String pointer) {
        return Optional.ofNullable(json.at(pointer).textValue()).map(Instant::parse);
    }

    Stream<Resource> each(String pointer) {
        return json.at(pointer).valueStream().map(Resource::new);
    }

    String namespace() {
        return text("/metadata/namespace");
    }

    String name() {
        return text("/metadata/name");
    }

    Instant created() {
        return time("/metadata/creationTimestamp").orElse(Instant.EPOCH);
    }

    String message() {
        return text("/status/message");
    }

    String phase() {
        return json.at("/status/phase").asText("Pending");
    }

    Optional<Resource> condition(String type, String status) {
        return each("/status/conditions")
                .filter(one ->
                        one.text("/type").equals(type) && one.text("/status").equals(status))
                .findFirst();
    }

    /** Returns the etcd that a source or target names, such as {@code statefulset/etcd}. */
    String etcd(String pointer) {
        JsonNode reference = json.at(pointer);
        return Stream.of("etcdCluster", "statefulSet", "endpoints", "owner")
                .filter(reference::has)
                .map(kind -> reference.path(kind).path("kind").asText(kind).toLowerCase(Locale.ROOT) + "/"
                        + reference.path(kind).path("name").asText())
                .findFirst()
                .orElse("");
    }
}
