package dev.rekindle.node.controlplane;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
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
        List<Endpoint> endpoints,
        TlsFiles tls,
        List<String> paths,
        Optional<String> encryptionConfig,
        String prefix) {
    public static final String REGISTRY = "/registry";

    private static final List<Endpoint> LOOPBACK = List.of(new Endpoint(Endpoint.Scheme.HTTPS, "127.0.0.1", 2379));
    private static final String ENCRYPTION_FLAG = "encryption-provider-config";
    private static final String OPENSHIFT_RESOURCES = "/etc/kubernetes/static-pod-resources/";

    /** Also reads kubespray, which runs kubeadm around an etcd of its own. */
    static Profile kubeadm(NodeRoot root) throws IOException {
        Optional<StaticPod> apiServer = StaticPod.find(root, StaticPod.API_SERVER);
        List<String> paths = new ArrayList<>(List.of("/etc/kubernetes"));
        paths.addAll(new Kubelet(root).paths());
        for (String name : StaticPod.CONTROL_PLANE) {
            StaticPod.find(root, name).ifPresent(pod -> paths.addAll(pod.namedFiles()));
        }
        Optional<String> encryption = apiServer.flatMap(pod -> pod.file(ENCRYPTION_FLAG));
        String prefix = apiServer.flatMap(pod -> pod.flags().get("etcd-prefix")).orElse(REGISTRY);
        Optional<LocalEtcd> local = LocalEtcd.find(root);
        if (local.isEmpty()) {
            StaticPod pod = apiServer.orElseThrow();
            Function<String, Optional<Path>> file = flag -> pod.file(flag).map(root::resolve);
            return new Profile(
                    root.hostname(),
                    Stream.of(pod.flags()
                                    .get("etcd-servers")
                                    .orElseThrow(() -> new IOException(pod.file() + " does not set --etcd-servers"))
                                    .split(",", -1))
                            .map(url -> Endpoint.parseAsEtcdctl(url, Endpoint.Scheme.HTTPS))
                            .toList(),
                    new TlsFiles(
                            file.apply("etcd-cafile"),
                            file.apply("etcd-certfile"),
                            file.apply("etcd-keyfile"),
                            Optional.empty()),
                    paths,
                    encryption,
                    prefix);
        }
        LocalEtcd etcd = local.get();
        if (etcd.pod().isEmpty()) {
            paths.add(LocalEtcd.ENVIRONMENT_FILE);
            paths.addAll(new SystemdUnit(root, "etcd").paths());
        }
        // The CA's key is beside its certificate, unless that is a directory of the whole system.
        Optional.of(Path.of(etcd.path("trusted-ca-file").orElseThrow())
                        .resolveSibling("")
                        .toString())
                .filter(directory -> directory.contains("etcd"))
                .ifPresent(paths::add);
        paths.addAll(etcd.certificates());
        return new Profile(
                etcd.pod().isPresent() ? etcd.name() : root.hostname(),
                List.of(etcd.endpoint()),
                etcd.clientTls(),
                paths,
                encryption,
                prefix);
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
                Stream.concat(
                                Stream.of(server + "/token", "/etc/rancher/" + name, "/etc/rancher/node/password"),
                                rancherUnit(root, name).paths().stream())
                        .toList(),
                root.has(encryption) ? Optional.of(encryption) : Optional.empty(),
                REGISTRY);
    }

    static String rancherServer(NodeRoot root, String name) throws IOException {
        List<String> words = rancherUnit(root, name).words(List.of());
        return SystemdUnit.flag(words, "--data-dir")
                        .or(() -> SystemdUnit.flag(words, "-d"))
                        .orElse(rancherConfig(root, name).path("data-dir").asText("/var/lib/rancher/" + name))
                + "/server";
    }

    /** Returns the unit of a server of k3s or RKE2. */
    public static SystemdUnit rancherUnit(NodeRoot root, String name) {
        return new SystemdUnit(root, name.equals("k3s") ? name : name + "-server");
    }

    /** Each drop-in replaces the values before it. */
    private static JsonNode rancherConfig(NodeRoot root, String name) throws IOException {
        String file = "/etc/rancher/" + name + "/config.yaml";
        ObjectNode config = JsonNodeFactory.instance.objectNode();
        yamlIfPresent(root, file).forEachEntry(config::set);
        for (String dropIn : root.filesIn(file + ".d")) {
            if (dropIn.matches("(?i).*\\.ya?ml")) {
                root.yaml(dropIn).forEachEntry(config::set);
            }
        }
        return config;
    }

    /** Takes the revision of each static pod's resources that its manifest mounts. */
    static Profile openShift(NodeRoot root) throws IOException {
        List<String> paths = new ArrayList<>();
        for (String name : StaticPod.CONTROL_PLANE) {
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
        Optional<String> encryption = Optional.of(yamlIfPresent(root, k0sConfig(root))
                        .at("/spec/api/extraArgs/" + ENCRYPTION_FLAG)
                        .asText())
                .filter(path -> !path.isEmpty());
        List<String> paths = new ArrayList<>(
                List.of("/var/lib/k0s/pki", "/var/lib/k0s/manifests", "/var/lib/k0s/helmhome", k0sConfig(root)));
        paths.addAll(new SystemdUnit(root, "k0scontroller").paths());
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

    /** Returns the path of k0s's configuration, which need not exist. */
    public static String k0sConfig(NodeRoot root) throws IOException {
        return SystemdUnit.flag(new SystemdUnit(root, "k0scontroller").words(List.of()), "--config")
                .orElse("/etc/k0s/k0s.yaml");
    }

    private static JsonNode yamlIfPresent(NodeRoot root, String path) throws IOException {
        return root.has(path) ? root.yaml(path) : MissingNode.getInstance();
    }
}
