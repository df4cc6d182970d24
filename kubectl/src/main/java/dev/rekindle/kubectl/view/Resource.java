package dev.rekindle.kubectl.view;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.kubectl.cluster.EtcdRef;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A Kubernetes object as JSON. Absent fields read as empty, so objects of other releases are no error. */
public record Resource(JsonNode json) {
    public String text(String pointer) {
        return json.at(pointer).asText("");
    }

    /** Returns a number, or 0 if it is absent. */
    public long number(String pointer) {
        return json.at(pointer).asLong();
    }

    public boolean has(String pointer) {
        return !json.at(pointer).isMissingNode();
    }

    public boolean is(String pointer) {
        return json.at(pointer).asBoolean();
    }

    public Optional<Instant> time(String pointer) {
        return Optional.ofNullable(json.at(pointer).textValue()).map(Instant::parse);
    }

    public Stream<Resource> each(String pointer) {
        return json.at(pointer).valueStream().map(Resource::new);
    }

    public String namespace() {
        return text("/metadata/namespace");
    }

    public String name() {
        return text("/metadata/name");
    }

    public Instant created() {
        return time("/metadata/creationTimestamp").orElse(Instant.EPOCH);
    }

    public String message() {
        return text("/status/message");
    }

    public String phase() {
        return json.at("/status/phase").asText("Pending");
    }

    public Optional<Resource> condition(String type, String status) {
        return each("/status/conditions")
                .filter(one ->
                        one.text("/type").equals(type) && one.text("/status").equals(status))
                .findFirst();
    }

    /** Returns the etcd that a source or target names, such as {@code statefulset/etcd} or {@code control-plane}. */
    public String etcd(String pointer) {
        JsonNode reference = json.at(pointer);
        if (reference.has("controlPlane")) {
            return ControlPlaneNames.ETCD;
        }
        return Stream.of("etcdCluster", "statefulSet", "endpoints", "owner")
                .filter(reference::has)
                .map(kind -> kindOf(kind, reference.path(kind)) + "/"
                        + reference.path(kind).path("name").asText())
                .findFirst()
                .orElse("");
    }

    private static String kindOf(String field, JsonNode reference) {
        String kind = reference.path("kind").asText(field);
        return EtcdRef.Kind.ofOwner(reference.path("apiVersion").asText(), kind)
                .map(EtcdRef.Kind::toString)
                .orElse(kind.toLowerCase(Locale.ROOT));
    }
}
