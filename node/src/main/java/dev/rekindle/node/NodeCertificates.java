package dev.rekindle.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.FileArchive;
import dev.rekindle.node.controlplane.Kubelet;
import dev.rekindle.node.controlplane.NodeAddress;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets kubeadm issue the certificates that have a node's old name or address. Their other names stay.
 *
 * @param staged the node's files, unpacked in the working directory
 */
record NodeCertificates(Session session, NodeRoot staged, Move move) {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    /** The first release of kubeadm with the configuration v1beta4. */
    private static final int V1BETA4_MINOR = 31;

    /**
     * One of kubeadm's certificates.
     *
     * @param phase issues it
     * @param issued its path in kubeadm's directory, without an ending
     * @param names the field for its names in the ClusterConfiguration
     */
    private record Kind(
            String phase, String issued, String names, String pod, String certificateFlag, String keyFlag) {}

    private static final List<Kind> KINDS = List.of(
            new Kind(
                    "apiserver",
                    "apiserver",
                    "/apiServer/certSANs",
                    StaticPod.API_SERVER,
                    "tls-cert-file",
                    "tls-private-key-file"),
            new Kind(
                    "etcd-server",
                    "etcd/server",
                    "/etcd/local/serverCertSANs",
                    StaticPod.ETCD,
                    "cert-file",
                    "key-file"),
            new Kind(
                    "etcd-peer",
                    "etcd/peer",
                    "/etcd/local/peerCertSANs",
                    StaticPod.ETCD,
                    "peer-cert-file",
                    "peer-key-file"));

    /** Returns the files with new certificates. It changes nothing outside the working directory. */
    FileArchive issue(FileArchive files) throws IOException, CommandFailedException, InterruptedException {
        Path directory = session.state().work().resolve("issued");
        new PosixDisk().deleteTree(directory);
        copyCa(StaticPod.API_SERVER, "client-ca-file", directory.resolve("ca.crt"));
        copyCa(StaticPod.ETCD, "trusted-ca-file", directory.resolve("etcd/ca.crt"));
        String version = session.run("kubeadm", "version", "-o", "short").strip();
        FileArchive result = files;
        for (Kind kind : KINDS) {
            Optional<String> certificate = file(kind.pod(), kind.certificateFlag());
            List<String> names = certificate.isPresent() ? namesIn(certificate.get()) : List.of();
            List<String> moved = names.stream().map(this::moved).toList();
            if (!moved.equals(names)) {
                run(directory, version, Map.of(kind.names(), moved), "certs", kind.phase());
                result = result.with(
                                realName(certificate.orElseThrow()),
                                read(directory.resolve(kind.issued() + ".crt")),
                                0644)
                        .with(
                                realName(file(kind.pod(), kind.keyFlag()).orElseThrow()),
                                read(directory.resolve(kind.issued() + ".key")),
                                DurableFiles.PRIVATE);
            }
        }
        if (Files.exists(directory.resolve("ca.crt")) && (move.changesName() || hasExpiredKubelet(staged))) {
            run(directory, version, Map.of(), "kubeconfig", "kubelet", "--kubeconfig-dir", directory.toString());
            result = withKubeletClient(
                    result, new NodeRoot(directory).yaml("/kubelet.conf").at("/users/0/user"));
        }
        return result;
    }

    /** A kubelet cannot renew a certificate that has expired since the backup. */
    static boolean hasExpiredKubelet(NodeRoot root) throws IOException {
        return new Kubelet(root)
                .certificate()
                .filter(certificate -> certificate.getNotAfter().toInstant().isBefore(Instant.now()))
                .isPresent();
    }

    /** The kubelet prefers its own store to a certificate in its kubeconfig, and issues a new serving certificate by itself. */
    private FileArchive withKubeletClient(FileArchive files, JsonNode user) throws IOException {
        var kubelet = new Kubelet(staged);
        String directory = realName(kubelet.certificates()) + "/";
        ByteString pem = Stream.of("client-certificate-data", "client-key-data")
                .map(field -> ByteString.copyFrom(
                        Base64.getMimeDecoder().decode(user.path(field).asText())))
                .reduce(ByteString.EMPTY, ByteString::concat);
        String name = "kubelet-client-" + Instant.now().getEpochSecond() + ".pem";
        return files.renamed(path -> Optional.of(path).filter(_ -> !path.startsWith(directory)))
                .with(directory + name, pem, DurableFiles.PRIVATE)
                .withLink(directory + Path.of(kubelet.clientFile()).getFileName(), name);
    }

    private void run(Path directory, String version, Map<String, List<String>> names, String... phase)
            throws IOException, CommandFailedException, InterruptedException {
        boolean isOld =
                version.matches("v1\\.\\d+\\..*") && Integer.parseInt(version.split("\\.", -1)[1]) < V1BETA4_MINOR;
        ObjectNode init = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", isOld ? "kubeadm.k8s.io/v1beta3" : "kubeadm.k8s.io/v1beta4");
        ObjectNode cluster = init.deepCopy()
                .put("kind", "ClusterConfiguration")
                .put("kubernetesVersion", version)
                .put("certificatesDir", directory.toString());
        names.forEach((field, values) -> values.forEach(cluster.withArray(field)::add));
        init.put("kind", "InitConfiguration").putObject("localAPIEndpoint").put("advertiseAddress", move.newAddress());
        // These phases use no runtime, but kubeadm would look for one.
        init.putObject("nodeRegistration")
                .put("name", move.newName())
                .put("criSocket", "unix:///run/containerd/containerd.sock");
        Path file = directory.resolve("kubeadm.yaml");
        DurableFiles.write(
                file,
                (NodeRoot.toYaml(init) + NodeRoot.toYaml(cluster)).getBytes(StandardCharsets.UTF_8),
                DurableFiles.PRIVATE);
        session.run(
                "kubeadm",
                Stream.of(List.of("init", "phase"), List.of(phase), List.of("--config", file.toString()))
                        .flatMap(List::stream)
                        .toArray(String[]::new));
    }

    private void copyCa(String pod, String flag, Path to) throws IOException {
        Optional<String> ca = file(pod, flag);
        if (ca.isPresent()) {
            DurableFiles.write(to, Files.readAllBytes(staged.resolve(ca.get())), DurableFiles.PRIVATE);
            DurableFiles.write(
                    to.resolveSibling("ca.key"),
                    Files.readAllBytes(staged.resolve(NodeAddress.keyOf(ca.get()))),
                    DurableFiles.PRIVATE);
        }
    }

    private Optional<String> file(String pod, String flag) throws IOException {
        return StaticPod.find(staged, pod).flatMap(found -> found.file(flag));
    }

    private List<String> namesIn(String file) throws IOException {
        Optional<X509Certificate> certificate = staged.certificate(file);
        try {
            Collection<List<?>> names =
                    certificate.isPresent() ? certificate.get().getSubjectAlternativeNames() : null;
            return Objects.requireNonNullElse(names, List.<List<?>>of()).stream()
                    .filter(name ->
                            name.getFirst().equals(DNS_NAME) || name.getFirst().equals(IP_ADDRESS))
                    .map(name -> name.getLast().toString())
                    .toList();
        } catch (CertificateException e) {
            throw new IOException(file + " is damaged; use another backup", e);
        }
    }

    /** Java writes an IPv6 address in full, and a manifest in short. */
    private String moved(String name) {
        boolean isOldAddress = name.equals(move.oldAddress())
                || (name.contains(":")
                        && move.oldAddress().contains(":")
                        && InetAddress.ofLiteral(name).equals(InetAddress.ofLiteral(move.oldAddress())));
        return isOldAddress && move.changesAddress()
                ? move.newAddress()
                : name.equals(move.oldName()) ? move.newName() : name;
    }

    /** An archive has a file under its name without links. */
    private String realName(String path) {
        return staged.nameOf(staged.resolve(path));
    }

    private static ByteString read(Path file) throws IOException {
        return ByteString.copyFrom(Files.readAllBytes(file));
    }
}
