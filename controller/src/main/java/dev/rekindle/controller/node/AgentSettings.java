package dev.rekindle.controller.node;

import dev.rekindle.common.names.ControlPlaneNames;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;

/**
 * Where an agent runs.
 *
 * @param nodeLabel the label of the nodes that have an agent
 * @param directory of the node's backups
 */
public record AgentSettings(String node, String nodeLabel, Path directory, InstantSource clock) {
    /** Reads the variables that {@code config/control-plane} sets. */
    public static AgentSettings from(Map<String, String> environment) {
        String node = environment.getOrDefault("REKINDLE_NODE_NAME", "");
        if (node.isBlank()) {
            throw new IllegalArgumentException("REKINDLE_NODE_NAME is not set; set it from the pod's spec.nodeName");
        }
        return new AgentSettings(
                node,
                environment.getOrDefault("REKINDLE_NODE_LABEL", "node-role.kubernetes.io/control-plane"),
                Path.of(ControlPlaneNames.DIRECTORY),
                InstantSource.system());
    }
}
