package dev.rekindle.kubectl.operation.cli;

import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.operation.ControlPlane;
import io.fabric8.kubernetes.api.model.HasMetadata;

/**
 * Who is to react to a resource.
 *
 * @param namespace that of its pods
 */
record Responder(String name, String namespace) {
    static final Responder CONTROLLER = new Responder("controller", Cluster.SYSTEM_NAMESPACE);

    static Responder of(HasMetadata resource) {
        return ControlPlane.owns(resource) ? new Responder("node", ControlPlaneNames.NAMESPACE) : CONTROLLER;
    }

    String silence() {
        return "no " + name + " has reacted";
    }

    String checkCommand() {
        return "kubectl get pods -n " + namespace;
    }
}
