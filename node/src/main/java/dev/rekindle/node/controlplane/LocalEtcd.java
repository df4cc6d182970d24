package dev.rekindle.node.controlplane;

import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.TlsFiles;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.snapshot.EtcdFlags;
import dev.rekindle.snapshot.EtcdMinor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The settings of a node's etcd member: kubeadm's static pod, or kubespray's systemd unit.
 *
 * @param variables of the unit's environment file
 * @param pod empty for the unit
 */
public record LocalEtcd(NodeRoot root, EtcdFlags flags, Map<String, String> variables, Optional<StaticPod> pod) {
    public static final String ENVIRONMENT_FILE = "/etc/etcd.env";

    /** Returns empty if the node has neither. */
    public static Optional<LocalEtcd> find(NodeRoot root) throws IOException {
        Optional<StaticPod> pod = StaticPod.find(root, StaticPod.ETCD);
        if (pod.isEmpty() && !root.has(ENVIRONMENT_FILE)) {
            return Optional.empty();
        }
        Map<String, String> variables = pod.isPresent() ? Map.of() : root.variables(ENVIRONMENT_FILE);
        var etcd = new LocalEtcd(
                root,
                pod.map(StaticPod::flags).orElseGet(() -> new EtcdFlags(List.of("etcd"), variables)),
                variables,
                pod);
        Optional<String> unreliable = etcd.flags.whyUnreliable();
        if (unreliable.isPresent()) {
            throw new IOException(etcd.file() + ": " + unreliable.get());
        }
        for (String flag : List.of(
                "name",
                "data-dir",
                "initial-advertise-peer-urls",
                "listen-client-urls",
                "trusted-ca-file",
                "peer-trusted-ca-file",
                "peer-cert-file",
                "peer-key-file")) {
            if (etcd.flags.get(flag).isEmpty()) {
                throw new IOException(
                        etcd.file() + " does not set etcd's --" + flag
                                + "; for an etcd that neither kubeadm nor kubespray set up, use rekindle backup --endpoints and rekindle restore");
            }
        }
        return Optional.of(etcd);
    }

    /** Returns the file that has these settings. */
    public Path file() {
        return root.resolve(pod.map(StaticPod::file).orElse(ENVIRONMENT_FILE));
    }

    public String name() {
        return flags.get("name").orElseThrow();
    }

    public List<String> peerUrls() {
        return List.of(flags.get("initial-advertise-peer-urls").orElseThrow().split(",", -1));
    }

    /** Returns the node's path for a flag, following the pod's volumes. */
    public Optional<String> path(String flag) {
        return pod.isPresent() ? pod.get().file(flag) : flags.get(flag);
    }

    /** Returns its data directories and its certificates. A certificate counts with its directory if that is etcd's alone. */
    public List<String> ownPaths() {
        return Stream.concat(
                        Stream.of("data-dir", "wal-dir").flatMap(flag -> path(flag).stream()),
                        certificates().stream().map(file -> file.replaceFirst("^(.*?/etcd)/.*", "$1")))
                .distinct()
                .toList();
    }

    /** Returns the certificates and keys that its flags name. */
    List<String> certificates() {
        return Stream.of(
                        "trusted-ca-file",
                        "cert-file",
                        "key-file",
                        "peer-trusted-ca-file",
                        "peer-cert-file",
                        "peer-key-file")
                .flatMap(flag -> path(flag).stream())
                .toList();
    }

    public Optional<EtcdMinor> version() {
        return pod.flatMap(found -> EtcdMinor.ofImage(found.image()));
    }

    /** Returns an address that etcd listens on, on loopback if there is one. */
    public Endpoint endpoint() {
        List<Endpoint> all = Stream.of(
                        flags.get("listen-client-urls").orElseThrow().split(",", -1))
                .map(url -> Endpoint.parseAsEtcdctl(
                        url.replace("//0.0.0.0:", "//127.0.0.1:").replace("//[::]:", "//[::1]:"),
                        Endpoint.Scheme.HTTPS))
                .toList();
        return all.stream()
                .filter(one -> one.host().equals("127.0.0.1"))
                .findFirst()
                .orElseGet(all::getFirst);
    }

    /** Returns the identity for the client port: kubeadm's or kubespray's own client, or else the peer's. */
    public TlsFiles clientTls() {
        Path ca = resolve("trusted-ca-file");
        if (Files.exists(ca.resolveSibling("healthcheck-client.key"))) {
            return tls(ca, ca.resolveSibling("healthcheck-client.crt"), ca.resolveSibling("healthcheck-client.key"));
        }
        String certificate = variables.get("ETCDCTL_CERT");
        String key = variables.get("ETCDCTL_KEY");
        return certificate == null || key == null
                ? tls(ca, resolve("peer-cert-file"), resolve("peer-key-file"))
                : tls(ca, root.resolve(certificate), root.resolve(key));
    }

    /** Returns the identity with which members talk to each other. */
    public TlsFiles peerTls() {
        return tls(resolve("peer-trusted-ca-file"), resolve("peer-cert-file"), resolve("peer-key-file"));
    }

    static TlsFiles tls(Path ca, Path certificate, Path key) {
        return new TlsFiles(Optional.of(ca), Optional.of(certificate), Optional.of(key), Optional.empty());
    }

    private Path resolve(String flag) {
        return root.resolve(path(flag).orElseThrow());
    }

    /** Makes a member without data join these members at its next start. */
    public void joinAtNextStart(String initialCluster) throws IOException {
        String text;
        if (pod.isPresent()) {
            text = pod.get()
                    .withFlags(new TreeMap<>(
                            Map.of("initial-cluster", initialCluster, "initial-cluster-state", "existing")));
        } else {
            text = Files.readString(file())
                            .replaceAll("(?m)^\\s*ETCD_INITIAL_CLUSTER(_STATE)?=.*\n?", "")
                            .stripTrailing()
                    + "\nETCD_INITIAL_CLUSTER=" + initialCluster + "\nETCD_INITIAL_CLUSTER_STATE=existing\n";
        }
        DurableFiles.write(
                file(),
                text.getBytes(StandardCharsets.UTF_8),
                new PosixDisk().stat(file().toRealPath()).orElseThrow().mode());
    }
}
