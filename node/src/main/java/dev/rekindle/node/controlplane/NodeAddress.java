package dev.rekindle.node.controlplane;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.util.Optional;
import java.util.stream.Stream;

/** The address that a node's files are written for. */
public record NodeAddress(NodeRoot root) {
    public static final String ADMIN_KUBECONFIG = "/etc/kubernetes/admin.conf";

    /** Returns that of etcd's peer URL, or else the API server's. An IPv6 address has no brackets. */
    public Optional<String> own() throws IOException {
        Optional<LocalEtcd> etcd = LocalEtcd.find(root);
        return etcd.isPresent()
                ? Optional.of(hostOf(etcd.get().peerUrls().getFirst()))
                : StaticPod.find(root, StaticPod.API_SERVER)
                        .flatMap(pod -> pod.flags().get("advertise-address"));
    }

    /** Returns the URL at which kubeadm's administrator reaches the API. */
    public Optional<String> apiEndpoint() throws IOException {
        return root.has(ADMIN_KUBECONFIG) ? serverOf(root.yaml(ADMIN_KUBECONFIG)) : Optional.empty();
    }

    /** Returns the URL in a kubeconfig. */
    public static Optional<String> serverOf(JsonNode kubeconfig) {
        return Optional.of(kubeconfig.at("/clusters/0/cluster/server").asText())
                .filter(url -> url.startsWith("https://"));
    }

    /** Returns whether that URL has the node's own address, as after a {@code kubeadm init} without a controlPlaneEndpoint. */
    public boolean isApiEndpoint() throws IOException {
        Optional<String> endpoint = apiEndpoint().map(NodeAddress::hostOf);
        return endpoint.isPresent() && endpoint.equals(own());
    }

    /** Returns why kubeadm cannot issue the node's certificates for another address. */
    public Optional<String> whyFixed() throws IOException {
        Optional<LocalEtcd> etcd = LocalEtcd.find(root);
        if (etcd.isPresent() && etcd.get().pod().isEmpty()) {
            return Optional.of("its etcd is a systemd unit, whose certificates kubeadm has not issued");
        }
        return Stream.concat(
                        etcd.flatMap(found -> found.path("trusted-ca-file")).stream(),
                        StaticPod.find(root, StaticPod.API_SERVER).flatMap(pod -> pod.file("client-ca-file")).stream())
                .map(NodeAddress::keyOf)
                .filter(key -> !Files.exists(root.resolve(key)))
                .findFirst()
                .map(key -> "it lacks " + key + " for new certificates");
    }

    /** Returns where kubeadm keeps the key of a certificate. */
    public static String keyOf(String certificate) {
        return certificate.replaceFirst("\\.[a-z]+$", "") + ".key";
    }

    /** Returns the host of a URL, without brackets. */
    public static String hostOf(String url) {
        return url.replaceFirst("^\\w+://(?:\\[([^]]*)]|([^:/]*)).*", "$1$2");
    }

    /** Returns an address as a URL has it. */
    public static String inUrl(String address) {
        return address.contains(":") ? "[" + address + "]" : address;
    }

    /** Returns whether an address or name is this machine's. */
    public static boolean isLocal(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException _) {
            return false; // the name is no longer known
        }
    }
}
