package dev.rekindle.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.node.controlplane.ApiServerCheck;
import dev.rekindle.node.controlplane.NodeAddress;
import dev.rekindle.node.controlplane.NodeRoot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The URL at which workers reach the API. kubeadm keeps it in three ConfigMaps. */
record ApiEndpoint(Session session, ApiServerCheck api) {
    private static final String CLUSTER_INFO = "/api/v1/namespaces/kube-public/configmaps/cluster-info";
    private static final String SYSTEM = "/api/v1/namespaces/kube-system/";

    /** Returns the URL that joining nodes are given, or else the administrator's. */
    Optional<String> ofWorkers() throws IOException, InterruptedException {
        String kubeconfig = api.find(CLUSTER_INFO)
                .map(info -> info.at("/data/kubeconfig").asText())
                .orElse("");
        Optional<String> own = new NodeAddress(session.root()).apiEndpoint();
        return NodeAddress.serverOf(NodeRoot.parseYaml(kubeconfig.getBytes(StandardCharsets.UTF_8), "cluster-info"))
                .or(() -> own);
    }

    /**
     * Replaces an address that this node has left, and restarts kube-proxy. A backup from before an earlier move has it too.
     * cluster-info comes last, so that an interrupted call is repeated.
     *
     * @param abandoned the moves from addresses that no member has
     */
    void redirect(List<Move> abandoned, String address) throws IOException, InterruptedException {
        Optional<String> old = ofWorkers()
                .map(NodeAddress::hostOf)
                .filter(host -> !host.equals(address)
                        && abandoned.stream().map(Move::oldAddress).anyMatch(host::equals));
        if (old.isEmpty()) {
            return;
        }
        var move = new Move("", "", old.get(), address);
        edit(SYSTEM + "configmaps/kubeadm-config", move);
        edit(SYSTEM + "configmaps/kube-proxy", move);
        api.delete(SYSTEM + "pods?labelSelector=k8s-app%3Dkube-proxy");
        edit(CLUSTER_INFO, move);
    }

    private void edit(String configMap, Move move) throws IOException, InterruptedException {
        Optional<JsonNode> found = api.find(configMap);
        if (found.isPresent()) {
            ObjectNode patch = JsonNodeFactory.instance.objectNode();
            found.get()
                    .path("data")
                    .forEachEntry(
                            (key, text) -> patch.withObject("/data").put(key, move.withNewAddress(text.asText())));
            api.patch(configMap, patch);
        }
    }
}
