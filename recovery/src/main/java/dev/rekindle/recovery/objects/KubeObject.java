package dev.rekindle.recovery.objects;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * An object as a mutable tree.
 *
 * @param protobuf whether it is a {@link ProtobufTree}, which only an API server can turn into complete JSON
 */
record KubeObject(String resource, ObjectNode tree, boolean protobuf) {
    /** etcd takes 1.5 MiB by default, and warns of a setting above 10 MiB. */
    static final int MAX_BYTES = 16 << 20;
    /** Two bytes can become a node of the tree, which takes a hundred. */
    static final int MAX_FIELDS = 1_000_000;

    static final int MAX_JSON_DEPTH = 200;
    static final ObjectMapper JSON = new ObjectMapper();
    private static final ObjectMapper LIMITED_JSON = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxTokenCount(MAX_FIELDS)
                    .maxNestingDepth(MAX_JSON_DEPTH)
                    .build())
            .build());

    static KubeObject decode(String resource, ByteString bytes) throws RefusedException {
        if (bytes.size() > MAX_BYTES) {
            throw new RefusedException("it is larger than 16 MiB");
        }
        try {
            boolean protobuf = bytes.startsWith(ProtobufTree.MAGIC);
            JsonNode read = protobuf ? ProtobufTree.decode(bytes) : LIMITED_JSON.readTree(bytes.newInput());
            if (read instanceof ObjectNode tree && tree.path("metadata").isObject()) {
                return new KubeObject(resource, tree, protobuf);
            }
        } catch (StreamConstraintsException _) {
            throw new RefusedException("it has too many fields, or they are too long or nested too deeply");
        } catch (IOException _) {
            // A parser's message could quote a Secret.
        }
        throw new RefusedException("it is not a Kubernetes object in protobuf or JSON");
    }

    byte[] encode() {
        try {
            return protobuf ? ProtobufTree.encode(tree).toByteArray() : JSON.writeValueAsBytes(tree);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    KubeObject copy() {
        return new KubeObject(resource, tree.deepCopy(), protobuf);
    }

    boolean is(String other) {
        return resource.equals(other);
    }

    ObjectName name() {
        return new ObjectName(resource, text("/metadata/namespace"), text("/metadata/name"));
    }

    String apiVersion() {
        return text("/apiVersion");
    }

    String uid() {
        return text("/metadata/uid");
    }

    ObjectNode metadata() {
        return tree.withObjectProperty("metadata");
    }

    boolean isTerminating() {
        return metadata().hasNonNull("deletionTimestamp");
    }

    JsonNode at(String pointer) {
        return tree.at(pointer);
    }

    /** Returns the text at a JSON pointer, or an empty string. */
    String text(String pointer) {
        return at(pointer).asText("");
    }

    /** Sets a field, or removes it if the value is missing. */
    void set(String pointer, JsonNode value) {
        JsonPointer path = JsonPointer.compile(pointer);
        if (!value.isMissingNode()) {
            tree.withObject(path.head()).set(path.last().getMatchingProperty(), value);
        } else if (tree.at(path.head()) instanceof ObjectNode parent) {
            parent.remove(path.last().getMatchingProperty());
        }
    }

    void remove(String pointer) {
        set(pointer, JSON.missingNode());
    }

    /** Takes a field over from another object. */
    void take(String pointer, KubeObject from) {
        set(pointer, from.at(pointer));
    }

    static String label(String key) {
        return "/metadata/labels/" + key.replace("/", "~1");
    }

    static String annotation(String key) {
        return "/metadata/annotations/" + key.replace("/", "~1");
    }

    /** Shows no contents, which may be a Secret's. */
    @Override
    public String toString() {
        return name().toString();
    }
}
