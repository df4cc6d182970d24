package dev.rekindle.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.drill.check.CheckFailedException;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.etcd.TlsFiles;
import dev.rekindle.node.controlplane.ApiServerCheck;
import dev.rekindle.node.controlplane.Distribution;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.EncryptionConfig;
import dev.rekindle.node.controlplane.FileArchive;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.node.controlplane.Profile;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.repository.manifest.ControlPlane;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Starts a Kubernetes API server on a restored etcd, with the backup's own keys. It can reach nothing but that etcd and a KMS plugin.
 *
 * @param node has the socket of a KMS plugin
 * @param dir the drill's working directory
 */
record ApiServerTrial(Path program, FileArchive files, ControlPlane plane, NodeRoot node, Path dir) {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Conversion webhooks and aggregated APIs have no switch, so all calls go to a proxy that does not exist. */
    private static final String NO_EGRESS = """
    apiVersion: apiserver.k8s.io/v1beta1
    kind: EgressSelectorConfiguration
    egressSelections:
    - {name: cluster, connection: {proxyProtocol: HTTPConnect, transport: {uds: {udsName: /dev/null}}}}
    - {name: controlplane, connection: {proxyProtocol: HTTPConnect, transport: {uds: {udsName: /dev/null}}}}
    """;

    List<Fact> run(TemporaryEtcd etcd, TlsFiles tls) throws IOException, InterruptedException, CheckFailedException {
        int port = TemporaryEtcd.freePort();
        var command = new ArrayList<>(List.of(
                program.toString(),
                "--bind-address=127.0.0.1",
                "--secure-port=" + port,
                "--etcd-servers=" + etcd.endpoint(),
                "--anonymous-auth=false",
                "--authorization-mode=RBAC",
                "--endpoint-reconciler-type=none",
                "--watch-cache=false",
                // No token of the real cluster is valid here.
                "--service-account-issuer=https://drill.invalid",
                "--disable-admission-plugins=MutatingAdmissionWebhook,ValidatingAdmissionWebhook",
                "--egress-selector-config-file=" + Files.writeString(dir.resolve("egress.yaml"), NO_EGRESS)));
        Stream.of("etcd-cafile", "etcd-certfile", "tls-cert-file", "client-ca-file", "service-account-key-file")
                .forEach(flag -> command.add("--" + flag + "=" + tls.authority().orElseThrow()));
        Stream.of("etcd-keyfile", "tls-private-key-file", "service-account-signing-key-file")
                .forEach(flag -> command.add("--" + flag + "=" + tls.clientKey().orElseThrow()));
        flagsOfBackup().forEach((flag, value) -> command.add("--" + flag + "=" + value));
        Path log = dir.resolve("kube-apiserver.log");
        var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        // A proxy or a pod's variables would lead outside.
        builder.environment().clear();
        Process process = TemporaryEtcd.startExpendable(builder);
        try (var api = new ApiServerCheck("https://127.0.0.1:" + port, tls)) {
            awaitReady(process, api, log);
            return read(api);
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }

    private Map<String, String> flagsOfBackup() throws IOException {
        var root = new NodeRoot(DurableFiles.privateDirectory(dir.resolve("files")));
        files.unpack(root);
        Optional<StaticPod> pod = StaticPod.find(root, StaticPod.API_SERVER);
        var flags = new TreeMap<>(Map.of(
                "advertise-address",
                "127.0.0.1",
                "service-cluster-ip-range",
                "10.96.0.0/12",
                "etcd-prefix",
                plane.distribution().equals(Distribution.OPENSHIFT.toString()) ? "/kubernetes.io" : Profile.REGISTRY));
        flags.replaceAll(
                (flag, usual) -> pod.flatMap(found -> found.flags().get(flag)).orElse(usual));
        Optional<String> encryption =
                pod.isPresent() ? pod.get().file("encryption-provider-config") : EncryptionConfig.fileIn(files);
        if (encryption.isPresent()) {
            JsonNode config = root.yaml(encryption.get());
            for (JsonNode kms : config.findParents("endpoint")) {
                String socket = kms.path("endpoint").asText().replaceFirst("^unix://", "");
                if (!socket.startsWith("/@")) {
                    String onNode = pod.flatMap(found -> found.hostPath(socket))
                            .orElse(socket)
                            .replaceFirst("^/var/run/", "/run/");
                    ((ObjectNode) kms).put("endpoint", "unix://" + node.resolve(onNode));
                }
            }
            Path file = dir.resolve("encryption.json");
            DurableFiles.write(file, config.toString().getBytes(StandardCharsets.UTF_8), DurableFiles.PRIVATE);
            flags.put("encryption-provider-config", file.toString());
        }
        return flags;
    }

    private void awaitReady(Process process, ApiServerCheck api, Path log)
            throws IOException, InterruptedException, CheckFailedException {
        long start = System.nanoTime();
        while (!process.waitFor(POLL_INTERVAL)) {
            try {
                api.requireReady();
                return;
            } catch (IOException e) {
                // Without its key it would wait for its Secrets for ever.
                if (lines(log).anyMatch(line -> line.contains("unable to transform key"))) {
                    throw unreadable();
                }
                if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                    throw new IOException(
                            "the API server is not ready after " + TIMEOUT.toSeconds() + " s: " + e.getMessage(), e);
                }
            }
        }
        throw new IOException("the API server exited with " + process.exitValue()
                + "; check its version and the memory limit. Its last error: "
                + lines(log)
                        .filter(line -> line.matches("([EF]\\d|Error).*"))
                        .reduce((_, later) -> later)
                        .orElse("none"));
    }

    private static Stream<String> lines(Path log) throws IOException {
        return new String(Files.readAllBytes(log), StandardCharsets.UTF_8).lines();
    }

    private List<Fact> read(ApiServerCheck api) throws IOException, InterruptedException, CheckFailedException {
        try {
            return List.of(
                    new Fact("Secrets read", ReportNumbers.count(api.readSecrets())),
                    new Fact(
                            "nodes",
                            ReportNumbers.count(api.versions("/api/v1/nodes").size())));
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).contains("transform")) {
                throw unreadable();
            }
            throw e;
        }
    }

    /** Throws if a KMS has the key, because the backup may then well be valid. */
    private CheckFailedException unreadable() throws IOException {
        EncryptionConfig config = EncryptionConfig.in(files);
        if (plane.encryptionKeys().orElse(List.of()).stream()
                .anyMatch(key -> key.startsWith("kms:") && config.has(key))) {
            throw new IOException(
                    "the API server cannot decrypt the stored objects, whose key is in a KMS; run the drill on a node whose KMS plugin runs and has that key");
        }
        return new CheckFailedException(
                "the API server cannot decrypt the stored objects with the backup's EncryptionConfiguration; check that the node's file has every key in use");
    }
}
