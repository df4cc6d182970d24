package dev.rekindle.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.node.controlplane.ApiServerCheck;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The roles of a cluster's Nodes. A kubelet registers its Node without one. */
record NodeRoles(ApiServerCheck api, Optional<Move> move) {
    private static final String PREFIX = "node-role.kubernetes.io/";
    private static final String CONTROL_PLANE = PREFIX + "control-plane";
    private static final String NO_LOAD_BALANCERS = "node.kubernetes.io/exclude-from-external-load-balancers";
    private static final String NODES = "/api/v1/nodes";

    List<String> workers() throws IOException, InterruptedException {
        return names("%21" + CONTROL_PLANE);
    }

    List<String> controlPlane() throws IOException, InterruptedException {
        return names(CONTROL_PLANE);
    }

    private List<String> names(String selector) throws IOException, InterruptedException {
        return List.copyOf(api.versions(NODES + "?labelSelector=" + selector).keySet());
    }

    /** Gives a Node without the role the labels and taints of roles that its former self or another control-plane Node has. */
    void mark(String name) throws IOException, InterruptedException {
        JsonNode node = api.find(NODES + "/" + name).orElseThrow(() -> new IOException("there is no such Node"));
        if (node.at("/metadata/labels").has(CONTROL_PLANE)) {
            return;
        }
        List<String> others = controlPlane();
        Optional<String> model = move.map(Move::oldName)
                .filter(others::contains)
                .or(() -> others.stream().findFirst());
        Optional<JsonNode> found = model.isPresent() ? api.find(NODES + "/" + model.get()) : Optional.empty();
        api.patch(
                NODES + "/" + name,
                patch(
                        node,
                        found.isPresent() ? found.get() : asKubeadm(workers().size() > 1)));
    }

    /** A cluster of one node could run nothing with the taint. */
    private static JsonNode asKubeadm(boolean hasWorkers) {
        ObjectNode model = JsonNodeFactory.instance.objectNode();
        model.withObject("/metadata/labels").put(CONTROL_PLANE, "");
        if (hasWorkers) {
            model.withObject("/metadata/labels").put(NO_LOAD_BALANCERS, "");
            model.withArray("/spec/taints")
                    .addObject()
                    .put("key", CONTROL_PLANE)
                    .put("effect", "NoSchedule");
        }
        return model;
    }

    /** A merge patch replaces the whole list of taints, so it holds only for the version that was read. */
    private static JsonNode patch(JsonNode node, JsonNode model) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/metadata").set("resourceVersion", node.at("/metadata/resourceVersion"));
        model.at("/metadata/labels").forEachEntry((key, value) -> {
            if (key.startsWith(PREFIX) || key.equals(NO_LOAD_BALANCERS)) {
                patch.withObject("/metadata/labels").set(key, value);
            }
        });
        Stream.concat(
                        node.at("/spec/taints").valueStream(),
                        model.at("/spec/taints")
                                .valueStream()
                                .filter(taint -> taint.path("key").asText().startsWith(PREFIX)))
                .distinct()
                .forEach(patch.withArray("/spec/taints")::add);
        return patch;
    }
}
