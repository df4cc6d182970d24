package dev.rekindle.node.controlplane;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a distribution keeps on one node.
 *
 * @param node its name
 * @param paths the files and directories that a backup needs beside the snapshot
 * @param encryptionConfig the API server's EncryptionConfiguration, if it has one
 * @param prefix of Kubernetes' keys in etcd
 */
public record Profile(
        String node,
        Endpoint endpoint,
        TlsFiles tls,
        List<String> paths,
        Optional<String> encryptionConfig,
        String prefix) {
    public static final String REGISTRY = "/registry";

    private static final Endpoint LOOPBACK = new Endpoint(Endpoint.Scheme.HTTPS, "127.0.0.1", 2379);
    private static final String ENCRYPTION_FLAG = "encryption-provider-config";
    private static final List<String> KUBEADM_PATHS = List.of(
            "/etc/kubernetes",
            "/etc/default/kubelet",
            "/etc/sysconfig/kubelet",
            "/var/lib/kubelet/config.yaml",
            "/var/lib/kubelet/instance-config.yaml",
            "/var/lib/kubelet/kubeadm-flags.env",
            "/var/lib/kubelet/pki");
    private static final String OPENSHIFT_RESOURCES = "/etc/kubernetes/static-pod-resources/";

    /** Also reads kubespray, which runs kubeadm around an etcd of its own. */
    static Profile kubeadm(NodeRoot root) throws IOException {
        LocalEtcd etcd = LocalEtcd.find(root).orElseThrow();
        Optional<StaticPod> apiServer = StaticPod.find(root, StaticPod.API_SERVER);
        List<String> paths = new ArrayList<>(KUBEADM_PATHS);
        paths.add(root.nameOf(etcd.file()));
        Path caDirectory = Path.of(etcd.path("trusted-ca-file").orElseThrow()).resolveSibling("");
        // The CA's key is beside its certificate, unless that is a directory of the whole system.
        paths.add(
                caDirectory.toString().contains("etcd")
                        ? caDirectory.toString()
                        : etcd.path("trusted-ca-file").orElseThrow());
        for (String name : StaticPod.CLIENTS) {
            StaticPod.find(root, name).ifPresent(pod -> paths.addAll(pod.namedFiles()));
        }
        return new Profile(
                etcd.pod().isPresent() ? etcd.name() : root.hostname(),
                etcd.endpoint(),
                etcd.clientTls(),
                paths,
                apiServer.flatMap(pod -> pod.file(ENCRYPTION_FLAG)),
                apiServer.flatMap(pod -> pod.flags().get("etcd-prefix")).orElse(REGISTRY));
    }

    /** k3s and RKE2 keep their CAs and encryption keys in etcd, encrypted with the token. */
    static Profile rancher(NodeRoot root, String name) throws IOException {
        JsonNode config = rancherConfig(root, name);
        String server = rancherServer(root, name);
        String encryption = server + "/cred/encryption-config.json";
        Path tls = root.resolve(server + "/tls/etcd");
        return new Profile(
                config.path("node-name").asText(root.hostname()),
                LOOPBACK,
                LocalEtcd.tls(tls.resolve("server-ca.crt"), tls.resolve("client.crt"), tls.resolve("client.key")),
                List.of(server + "/token", "/etc/rancher/" + name, "/etc/rancher/node/password"),
                root.has(encryption) ? Optional.of(encryption) : Optional.empty(),
                REGISTRY);
    }

    static String rancherServer(NodeRoot root, String name) throws IOException {
        return rancherConfig(root, name).path("data-dir").asText("/var/lib/rancher/" + name) + "/server";
    }

    private static JsonNode rancherConfig(NodeRoot root, String name) throws IOException {
        return yamlIfPresent(root, "/etc/rancher/" + name + "/config.yaml");
    }

    /** Takes the revision of each static pod's resources that its manifest mounts. */
    static Profile openShift(NodeRoot root) throws IOException {
        List<String> paths = new ArrayList<>();
        for (String name : Stream.concat(StaticPod.CLIENTS.stream(), Stream.of(StaticPod.ETCD))
                .toList()) {
            String manifest = StaticPod.runningFile(name + "-pod");
            paths.add(root.yaml(manifest)
                    .at("/spec/volumes")
                    .valueStream()
                    .map(volume -> volume.at("/hostPath/path").asText())
                    .filter(path -> path.startsWith(OPENSHIFT_RESOURCES + name + "-pod-"))
                    .findFirst()
                    .orElseThrow(() -> new IOException(manifest + " mounts nothing from " + OPENSHIFT_RESOURCES
                            + "; try again when its operator has rolled it out")));
        }
        Map<String, String> variables =
                root.variables(OPENSHIFT_RESOURCES + "etcd-certs/configmaps/etcd-scripts/etcd.env");
        List<Path> tls = Stream.of("ETCDCTL_CACERT", "ETCDCTL_CERT", "ETCDCTL_KEY")
                .map(name -> root.resolve(variables
                        .getOrDefault(name, name)
                        .replace("/etc/kubernetes/static-pod-certs/", OPENSHIFT_RESOURCES + "etcd-certs/")))
                .toList();
        String encryption = paths.getFirst() + "/secrets/encryption-config/encryption-config";
        return new Profile(
                root.hostname(),
                LOOPBACK,
                LocalEtcd.tls(tls.get(0), tls.get(1), tls.get(2)),
                paths,
                root.has(encryption) ? Optional.of(encryption) : Optional.empty(),
                "/kubernetes.io");
    }

    /** Leaves out the image bundles, which are large and can be downloaded again. */
    static Profile k0s(NodeRoot root) throws IOException {
        Path pki = root.resolve("/var/lib/k0s/pki");
        Optional<String> encryption = Optional.of(yamlIfPresent(root, "/etc/k0s/k0s.yaml")
                        .at("/spec/api/extraArgs/" + ENCRYPTION_FLAG)
                        .asText())
                .filter(path -> !path.isEmpty());
        List<String> paths = new ArrayList<>(
                List.of("/var/lib/k0s/pki", "/var/lib/k0s/manifests", "/var/lib/k0s/helmhome", "/etc/k0s/k0s.yaml"));
        encryption.ifPresent(paths::add);
        return new Profile(
                root.hostname(),
                LOOPBACK,
                LocalEtcd.tls(
                        pki.resolve("etcd/ca.crt"),
                        pki.resolve("apiserver-etcd-client.crt"),
                        pki.resolve("apiserver-etcd-client.key")),
                paths,
                encryption,
                REGISTRY);
    }

    private static JsonNode yamlIfPresent(NodeRoot root, String path) throws IOException {
        return root.has(path) ? root.yaml(path) : MissingNode.getInstance();
    }
}
