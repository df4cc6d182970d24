package dev.rekindle.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.testing.CommandResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An empty machine gets a node's snapshot and files from the backups of a release. */
class ControlPlaneTest {
    @TempDir
    private Path work;

    static Stream<Release> releases() {
        return Release.with("control-plane");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void recoveryFileFindsAndDecryptsSnapshotAndFiles(Release release) throws IOException {
        ReleasedStore.copyUnchanged(release.file("control-plane"), work.resolve("control-plane"));

        release.assertAccepted("a recovery file", restoreLatest("--recovery-file=" + recoveryFile(release)));

        assertWritten();
        assertThat(work.resolve("out/files/etc/hostname")).hasContent("node1");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void recoveryFileRequiresSignature(Release release) throws IOException {
        ReleasedStore store = ReleasedStore.copyUnchanged(release.file("control-plane"), work.resolve("control-plane"));
        Files.delete(store.find("**.sig"));

        CommandResult unsigned = restoreLatest("--recovery-file=" + recoveryFile(release));

        assertThat(unsigned.exit()).isNotZero();
        assertThat(unsigned.err()).contains("no verified backup", "sign");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void unpacksPlainFilesOfNodesOwnBackup(Release release) throws IOException {
        String own = "--from=" + release.file("drilled").toUri();

        release.assertAccepted("a node's backup", restoreLatest(own));

        assertWritten();
    }

    /** A round trip shows which fields the current build understands. */
    @ParameterizedTest
    @MethodSource("releases")
    void readsEveryManifestField(Release release) throws IOException {
        Path manifest = new ReleasedStore(release.file("control-plane")).find("**.manifest.json");

        JsonNode understood =
                Release.parse(new String(ManifestJson.write(ManifestJson.read(manifest)), StandardCharsets.UTF_8));

        assertThat(JsonComparison.losses(Release.parse(Release.text(manifest)), understood))
                .as("manifest fields that today's build does not read from a control plane of %s", release)
                .isEmpty();
        assertThat(understood.at("/controlPlane/encryptionKeys/0").asText()).isEqualTo("aescbc:first");
    }

    private Path recoveryFile(Release release) throws IOException {
        String recorded = Release.text(release.file("cluster.recovery"));
        return Files.writeString(work.resolve("cluster.recovery"), Release.relocate(recorded, work));
    }

    private CommandResult restoreLatest(String source) throws IOException {
        Path machine = Files.createDirectory(work.resolve("machine"));
        return RekindleCommand.run(
                "node",
                "restore",
                source,
                "--latest",
                "--distribution=kubespray",
                "--node-root=" + machine,
                "--write-to=" + work.resolve("out"));
    }

    private void assertWritten() throws IOException {
        Path etc = work.resolve("out/files/etc");
        Path key = etc.resolve("ssl/etcd/ssl/member.key");
        assertThat(Release.text(etc.resolve("etcd.env"))).contains("ETCD_NAME=node1");
        assertThat(Release.text(key)).contains("PRIVATE KEY");
        assertThat(Files.getPosixFilePermissions(key)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(etc.resolve("kubernetes/etcd-ca.crt"))
                .isSymbolicLink()
                .hasSameBinaryContentAs(etc.resolve("ssl/etcd/ssl/ca.crt"));
        CommandResult keys = RekindleCommand.run("snapshot", "ls", work.resolve("out/snapshot.db"));
        assertThat(keys.orFail().out()).contains("/keys/backed-up").doesNotContain("/keys/before-");
    }
}
