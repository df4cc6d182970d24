package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rekindle.cli.EtcdHosts.Host;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Etcdutl;
import dev.rekindle.testing.MemberPlan;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backs up a node with its files, and follows the backup through the other commands. Only the layouts of the other distributions are simulated. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Core
class ControlPlaneBackupIT {
    private static final String TOKEN = "K10-the-canary-token";

    private Path keys;
    private EtcdHosts hosts;
    private Host host;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        keys = temporary;
        hosts = EtcdHosts.start(temporary, 1);
        host = hosts.host(1);
        for (String prefix : List.of("/registry", "/kubernetes.io")) {
            host.put(prefix + "/secrets/a/rotated", "k8s:enc:aescbc:v1:old:x");
            host.put(prefix + "/secrets/a/rotated", "k8s:enc:aescbc:v1:new:x");
            host.put(prefix + "/secrets/a/external", "k8s:enc:kms:v2:vault:x");
        }
        for (String name : List.of("a", "b")) {
            CommandLineRun.of(
                            "key",
                            "generate",
                            "--private",
                            keys.resolve(name + ".key"),
                            "--public",
                            keys.resolve(name + ".pub"))
                    .orFail();
        }
    }

    @AfterAll
    void stop() {
        hosts.close();
    }

    @Test
    void keepsPlainFilesOnTheNodeOnly(@TempDir Path elsewhere) throws IOException {
        String object = host.rekindle("backup", "--control-plane", "--include", "/etc/hostname", "-o", "json")
                .orFail()
                .json()
                .path("object")
                .asText();
        String base = URI.create(object).getPath().replace(".db", "");

        assertThat(names(Path.of(base + ".files.tar.gz")))
                .contains("etc/etcd.env", "etc/ssl/etcd/ssl/member.key", "etc/hostname");
        assertThat(Files.getPosixFilePermissions(Path.of(base + ".files.tar.gz")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        JsonNode plane = new ObjectMapper()
                .readTree(Path.of(base + ".manifest.json").toFile())
                .path("controlPlane");
        assertThat(plane.path("distribution").asText()).isEqualTo("kubespray");
        assertThat(plane.path("encryptionKeys")).map(JsonNode::asText).containsExactly("aescbc:new", "kms:vault");
        assertThat(plane.path("gaps").toString())
                .contains("encrypted with aescbc:new and kms:vault, which the node's files lack", "runs no API server");
        assertThat(Instant.parse(plane.path("certificatesExpire").asText()))
                .isBetween(Instant.now(), Instant.now().plus(Duration.ofDays(1)));

        assertThat(CommandLineRun.of("copy", object, elsewhere.toUri()).orFail().out())
                .contains("cannot be rebuilt");
        assertThat(host.rekindle("backup", "--control-plane", "--to", elsewhere.toUri())
                        .orFail()
                        .out())
                .contains("cannot be rebuilt");
        assertThat(elsewhere.resolve("node-etcd1")).isDirectoryContaining("glob:**.db");
        assertThat(filesIn(elsewhere)).isEmpty();
        CommandLineRun.of("verify", "--deep", elsewhere.toUri()).orFail();
    }

    @Test
    void treatsEncryptedFilesAsPartOfTheBackup(@TempDir Path store, @TempDir Path copies) throws IOException {
        for (String name : List.of("a", "b")) {
            host.rekindle(
                            "backup",
                            "--control-plane",
                            "--name",
                            name,
                            "--to",
                            store.toUri(),
                            "--recipient",
                            keys.resolve("a.pub"),
                            "--recipient",
                            keys.resolve("b.pub"))
                    .orFail();
        }
        JsonNode listed = CommandLineRun.inJson("list", store.toUri()).orFail().json();
        assertThat(listed.path("entries"))
                .hasSize(2)
                .allSatisfy(entry ->
                        assertThat(entry.at("/controlPlane/files").asText()).isEqualTo("encrypted"));

        CommandLineRun.of("copy", store.toUri(), copies.toUri()).orFail();
        Object[] verify = {"verify", "--deep", "--decrypt-key", keys.resolve("b.key"), copies.toUri()};
        assertThat(CommandLineRun.of(verify).orFail().out()).contains("with the control plane's files");
        Path copied = filesIn(copies).getFirst();
        byte[] bytes = Files.readAllBytes(copied);
        bytes[bytes.length / 2] ^= 1;
        Files.write(copied, bytes);
        assertThat(CommandLineRun.of(verify).exit()).isEqualTo(20);
        Files.delete(copied);
        assertThat(CommandLineRun.of("verify", copies.toUri()).out()).contains("files are missing");

        CommandLineRun.of("prune", store.toUri(), "--keep-last", 1, "--min-age", "0s")
                .orFail();
        assertThat(filesIn(store)).singleElement().asString().contains("/b-");
    }

    @ParameterizedTest
    @ValueSource(strings = {"k3s", "rke2"})
    void writesSnapshotAndTokenForRancher(String name, @TempDir Path root) throws IOException {
        String server = "/data/" + name + "/server";
        write(root, "/etc/rancher/" + name + "/config.yaml", "data-dir: /data/" + name + "\n");
        write(root, "/etc/rancher/node/password", "x");
        write(root, server + "/token", TOKEN);
        certificates(root, server + "/tls/etcd/server-ca.crt", server + "/tls/etcd/client");

        CommandLineRun written = backUpAndWrite(root, name);

        assertThat(written.out())
                .contains(name + " server --cluster-reset --etcd-s3=false --cluster-reset-restore-path="
                        + root.resolve("out/snapshot.db") + " --token-file="
                        + root.resolve("out/files" + server + "/token"))
                .contains("tests have not run them", "remove server:", "a second, empty etcd")
                .doesNotContain(TOKEN);
        assertThat(root.resolve("out/files" + server + "/token")).hasContent(TOKEN);
        assertRestorable(root.resolve("out/snapshot.db"));
    }

    @Test
    void writesOnePairForOpenShift(@TempDir Path root) throws Exception {
        String resources = "/etc/kubernetes/static-pod-resources/";
        for (String pod : List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler")) {
            write(
                    root,
                    "/etc/kubernetes/manifests/" + pod + "-pod.yaml",
                    "{\"spec\":{\"volumes\":[{\"hostPath\":{\"path\":\"" + resources + pod + "-pod-7\"}}]}}");
            write(root, resources + pod + "-pod-7/" + pod + "-pod.yaml", "running");
            write(root, resources + pod + "-pod-8/" + pod + "-pod.yaml", "not rolled out");
        }
        write(root, resources + "kube-apiserver-pod-7/secrets/encryption-config/encryption-config", """
                {"kind":"EncryptionConfiguration","resources":[{"providers":[{"aescbc":{"keys":[{"name":"new","secret":"eA=="}]}}]}]}""");
        write(root, resources + "etcd-certs/configmaps/etcd-scripts/etcd.env", """
                export ETCDCTL_CACERT="/etc/kubernetes/static-pod-certs/configmaps/etcd-all-bundles/server-ca-bundle.crt"
                export ETCDCTL_CERT="/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-peer-n.crt"
                export ETCDCTL_KEY="/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-peer-n.key"
                """);
        certificates(
                root,
                resources + "etcd-certs/configmaps/etcd-all-bundles/server-ca-bundle.crt",
                resources + "etcd-certs/secrets/etcd-all-certs/etcd-peer-n");

        assertThat(backUpAndWrite(root, "openshift").out()).contains("cluster-restore.sh " + root.resolve("out"));
        assertThat(ChosenSnapshot.of("--from", root.resolve("var/lib/rekindle"))
                        .encryption()
                        .has("aescbc:new"))
                .isTrue();

        try (Stream<Path> files = Files.list(root.resolve("out"))) {
            List<Path> pair = files.sorted().toList();
            assertThat(pair)
                    .map(file -> file.getFileName().toString().replaceAll("\\d", "0"))
                    .containsExactly("snapshot_0000-00-00_000000.db", "static_kuberesources_0000-00-00_000000.tar.gz");
            assertThat(names(pair.get(1)))
                    .contains("static-pod-resources/etcd-pod-7/etcd-pod.yaml")
                    .noneMatch(name -> name.contains("pod-8"));
            assertRestorable(pair.getFirst(), "--bump-revision=1000", "--mark-compacted");
        }
    }

    @Test
    void writesOneArchiveForK0s(@TempDir Path root) throws IOException {

        write(root, "/var/lib/k0s/manifests/own/a.yaml", "x");
        certificates(root, "/var/lib/k0s/pki/etcd/ca.crt", "/var/lib/k0s/pki/apiserver-etcd-client");

        assertThat(backUpAndWrite(root, "k0s").out()).contains("k0s restore ", "had no k0s.yaml");

        Path archive = root.resolve("out/k0s_backup.tar.gz");
        assertThat(names(archive))
                .contains("etcd-snapshot.db", "k0s.yaml", "pki/", "pki/etcd/ca.crt", "manifests/own/a.yaml");
        Command.of(Path.of("tar"), "-xzf", archive.toString(), "-C", root.toString(), "etcd-snapshot.db")
                .run()
                .orFail();
        assertRestorable(root.resolve("etcd-snapshot.db"));
    }

    @Test
    void namesTheNextStepOnAMachineWithoutControlPlane(@TempDir Path root) {
        CommandLineRun run = CommandLineRun.of("backup", "--control-plane", "--node-root", root);

        assertThat(run.exit()).isEqualTo(40);
        assertThat(run.err()).contains("runs no etcd of kubeadm", "--endpoints");
    }

    /** The etcd cannot have the port 2379 here, so only its endpoint is given. */
    private CommandLineRun backUpAndWrite(Path root, String distribution) throws IOException {
        write(root, "/etc/hostname", "n");
        JsonNode backup = CommandLineRun.inJson(
                        "backup", "--control-plane", "--node-root", root, "--endpoints", host.endpoint())
                .orFail()
                .json();
        assertThat(backup.at("/controlPlane/distribution").asText()).isEqualTo(distribution);
        return CommandLineRun.of("node", "restore", "--latest", "--node-root", root, "--write-to", root.resolve("out"))
                .orFail();
    }

    private void certificates(Path root, String ca, String client) throws IOException {
        write(root, ca, Files.readString(host.path("/etc/ssl/etcd/ssl/ca.crt")));
        for (String suffix : List.of(".crt", ".key")) {
            write(root, client + suffix, Files.readString(host.path("/etc/ssl/etcd/ssl/member" + suffix)));
        }
    }

    private static void write(Path root, String path, String text) throws IOException {
        Path file = root.resolve(path.substring(1));
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    /** Restores it as the distributions do. etcd must start at a bumped revision, with the keys and without their history. */
    private static void assertRestorable(Path snapshot, String... flags) {
        Path data = Path.of(snapshot + ".etcd");
        Etcdutl etcdutl = Etcdutl.of(EtcdVersion.V3_6);
        assertThat(etcdutl.snapshotStatus(snapshot).revision()).isGreaterThan(1_000_000_000);
        try (ClusterPlan plan = ClusterPlan.loopback(1)) {
            MemberPlan member = plan.members().getFirst();
            etcdutl.snapshotRestore(snapshot, data, plan, member, flags).orFail();
            try (EtcdProcess etcd =
                    EtcdProcess.of(EtcdVersion.V3_6).plan(member).dataDir(data).start()) {
                String key = "/registry/secrets/a/rotated";
                assertThat(etcd.api().revision()).isGreaterThan(1_000_000_000);
                assertThat(etcd.etcdctl().run("get", key).out()).contains(":new:");
                assertThat(etcd.etcdctl().run("get", key, "--rev=2").err()).contains("compacted");
            }
        }
    }

    private static List<String> names(Path archive) {
        return Command.of(Path.of("tar"), "-tzf", archive.toString())
                .run()
                .orFail()
                .out()
                .lines()
                .toList();
    }

    private static List<Path> filesIn(Path store) throws IOException {
        try (Stream<Path> files = Files.walk(store)) {
            return files.filter(file -> file.toString().contains(".files.tar.gz"))
                    .toList();
        }
    }
}
