package dev.rekindle.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.etcd.TlsFiles;
import dev.rekindle.node.controlplane.ApiServerCheck;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.NodeAddress;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.node.controlplane.StaticPod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/** Connects to an API server, as kubeadm's administrator. */
final class NodeApiServer {
    private NodeApiServer() {}

    static String url(StaticPod pod) {
        return "https://"
                + NodeAddress.inUrl(pod.flags().get("advertise-address").orElse("127.0.0.1")) + ":"
                + pod.flags().get("secure-port").orElse("6443");
    }

    static ApiServerCheck open(Session session, String url) throws IOException {
        return new ApiServerCheck(url, administrator(session));
    }

    /** Returns the kubeconfig that needs no RoleBinding, which only kubeadm's first node has, or else the usual one. */
    static String kubeconfig(NodeRoot root) throws IOException {
        return root.has("/etc/kubernetes/super-admin.conf")
                ? "/etc/kubernetes/super-admin.conf"
                : NodeAddress.ADMIN_KUBECONFIG;
    }

    private static TlsFiles administrator(Session session) throws IOException {
        JsonNode config = session.root().yaml(kubeconfig(session.root()));
        JsonNode user = config.at("/users/0/user");
        return new TlsFiles(
                Optional.of(file(session, config.at("/clusters/0/cluster"), "certificate-authority")),
                Optional.of(file(session, user, "client-certificate")),
                Optional.of(file(session, user, "client-key")),
                Optional.empty());
    }

    private static Path file(Session session, JsonNode parent, String field) throws IOException {
        if (!parent.has(field + "-data")) {
            return session.root().resolve(parent.path(field).asText(field));
        }
        Path file = session.state().work().resolve(field);
        DurableFiles.write(
                file,
                Base64.getMimeDecoder().decode(parent.path(field + "-data").asText()),
                DurableFiles.PRIVATE);
        return file;
    }
}
