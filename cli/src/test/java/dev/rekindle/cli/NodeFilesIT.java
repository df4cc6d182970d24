package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Etcdutl;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.StubScript;
import dev.rekindle.testing.TestCa;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the commands do with a node's snapshot and files when something is unusual or fails. */
@Slow
class NodeFilesIT {
    @AutoClose
    private final EtcdHosts hosts;

    private final EtcdHosts.Host host;
    private final Path out;

    NodeFilesIT(@TempDir Path directory) throws IOException {
        hosts = EtcdHosts.start(directory, 1);
        host = hosts.host(1);
        out = directory.resolve("out");
    }

    @Test
    void writesPrivatelyIntoAnOpenDirectory() throws IOException {
        backUp();
        Files.setPosixFilePermissions(Files.createDirectory(out), PosixFilePermissions.fromString("rwxr-xr-x"));

        write("k0s").orFail();

        assertThat(out.toFile().list()).containsExactlyInAnyOrder("files", "k0s_backup.tar.gz");
        assertThat(mode(out)).isEqualTo("rwx------");
        assertThat(mode(out.resolve("files"))).isEqualTo("rwx------");
        assertThat(mode(out.resolve("k0s_backup.tar.gz"))).isEqualTo("rw-------");
    }

    @Test
    void leavesNothingAfterAFailedWrite() throws IOException {
        // This directory has the temporary name of the file beside it.
        Files.createFile(Files.createDirectories(host.path("/etc/kubernetes/.rekindle-new"))
                .resolve("a"));
        Files.createFile(host.path("/etc/kubernetes/b"));
        backUp();

        assertThat(write("k0s").exit()).isEqualTo(10);

        assertThat(out).doesNotExist();
    }

    @Test
    void writesASnapshotWithoutTheOldAlarm() throws IOException {
        Path tls = host.path("/etc/ssl/etcd/ssl");
        var member = new TestCa.PemPair(tls.resolve("member.crt"), tls.resolve("member.key"));
        try (EtcdApi api = EtcdApi.of(host.endpoint(), member.trusting(tls.resolve("ca.crt")))) {
            api.maintenance().raiseNoSpace(api.maintenance().status().memberId());
        }
        Path backup = backUp();

        CommandLineRun written = write("talos").orFail();

        try (SnapshotFile file = SnapshotFile.open(out.resolve("snapshot.db"))) {
            assertThat(file.alarms()).isEmpty();
        }
        assertThat(written.err()).contains("cleared the alarms");
        assertThat(CommandLineRun.of("snapshot", "build", backup, out.resolve("copy.db"))
                        .orFail()
                        .err())
                .contains("NOSPACE", "etcdctl alarm disarm");
    }

    @Test
    void writesTheSnapshotOfAnotherToolForTalos() {
        Path saved = out.resolveSibling("talos.db");
        host.etcdctl("snapshot", "save", saved.toString()).orFail();

        host.rekindle("node", "restore", "--from", saved, "--distribution", "talos", "--write-to", out)
                .orFail();

        assertThat(Etcdutl.of(EtcdVersion.V3_6)
                        .snapshotStatus(out.resolve("snapshot.db"))
                        .revision())
                .isGreaterThan(1_000_000_000);
    }

    @Test
    void refusesToMoveAUnit() {
        backUp();

        assertThat(host.rekindle("node", "restore", "--latest", "--address", "127.0.0.99")
                        .err())
                .contains("cannot become", "systemd unit");
        assertThat(host.rekindle("node", "restore", "--latest", "--address", "192.0.2.1")
                        .err())
                .contains("not an address of this machine");
    }

    @Test
    void namesUnfinishedRestoresInThePlan() {
        String restores = "/registry/rekindle.dev/etcdrestores/shop/";
        host.put(restores + "done", "{\"status\":{\"terminal\":true}}");
        host.put(restores + "new", "{}");
        host.put(restores + "running", "{\"status\":{\"terminal\":false}}");
        host.put(restores + "sealed", "k8s:enc:kms:v2:vault:x");
        host.put(restores + "trial", "{\"spec\":{\"dryRun\":true}}");
        backUp();

        String warning = "unfinished EtcdRestores: shop/new, shop/running, shop/sealed (not readable here).";
        assertThat(host.rekindle("node", "restore", "--latest", "--dry-run")
                        .orFail()
                        .err())
                .contains(warning);
        assertThat(write("talos").orFail().err()).contains(warning);
    }

    @Test
    void keepsTheOutputOfProgramsPrivate() throws IOException {
        backUp();

        host.rekindle("node", "restore", "--latest", "--yes", "--roll-back").orFail();

        assertThat(mode(host.path("/var/lib/rekindle-node/systemctl.log"))).isEqualTo("rw-------");
    }

    @Test
    void recoversFromABackupWhoseFilesAreNoArchive() throws Exception {
        String base = backUp().toString().replaceFirst("\\.db$", "");
        Path files = Path.of(base + ".files.tar.gz");
        var zeros = new byte[Math.toIntExact(Files.size(files))];
        Files.write(files, zeros);
        var json = new ObjectMapper();
        Path manifest = Path.of(base + ".manifest.json");
        JsonNode edited = json.readTree(manifest.toFile());
        ((ObjectNode) edited.at("/controlPlane/files/object"))
                .put(
                        "sha256",
                        HexFormat.of()
                                .formatHex(MessageDigest.getInstance("SHA-256").digest(zeros)));
        json.writeValue(manifest.toFile(), edited);

        assertThat(ChosenSnapshot.once("--from", host.path("/var/lib/rekindle")).text())
                .contains("gives no EncryptionConfiguration", "GZIP");
    }

    @Test
    void drillBlamesNoBackupForAMissingKmsPlugin() throws IOException {
        Files.writeString(
                Files.createDirectories(host.path("/etc/kubernetes/manifests")).resolve("kube-apiserver.yaml"),
                "spec: {containers: [{command: [kube-apiserver, --encryption-provider-config=/etc/kubernetes/keys.yaml]}]}");
        Files.writeString(host.path("/etc/kubernetes/keys.yaml"), """
                kind: EncryptionConfiguration
                resources: [{resources: [secrets], providers: [{kms: {name: vault, endpoint: 'unix:///absent.sock'}}]}]
                """);
        host.put("/registry/secrets/a/b", "k8s:enc:kms:v2:vault:x");
        Path apiServer = host.path("/bin/kube-apiserver");
        StubScript.program(apiServer, "echo 'unable to transform key'; exec sleep 600");

        CommandLineRun drill = host.rekindle(
                "drill",
                "--from",
                backUp(),
                "--etcd",
                EtcdVersion.V3_6.binaries().etcd().resolveSibling(""),
                "--kube-apiserver",
                apiServer);

        assertThat(drill.exit()).as(drill.out()).isEqualTo(10);
        assertThat(drill.out()).contains("in a KMS");
    }

    private Path backUp() {
        return Path.of(URI.create(host.rekindle("backup", "--control-plane", "-o", "json")
                .orFail()
                .json()
                .path("object")
                .asText()));
    }

    private CommandLineRun write(String distribution) {
        return host.rekindle("node", "restore", "--latest", "--distribution", distribution, "--write-to", out);
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
