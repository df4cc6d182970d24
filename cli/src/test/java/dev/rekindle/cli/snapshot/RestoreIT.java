package dev.rekindle.cli.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.cli.KnownSnapshots;
import dev.rekindle.cli.LocalFileServer;
import dev.rekindle.testing.ClusterPlan;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.SnapshotShape;
import dev.rekindle.testing.fault.LoopbackProxy;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Core
class RestoreIT {
    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @EnumSource
    void restoresBootableMember(EtcdVersion version) {
        Path snapshot = takeSnapshot(version);
        try (MemberPlan plan = MemberPlan.loopback("m1")) {
            CommandLineRun run = restore(snapshot, plan);

            assertThat(run.orFail().out()).startsWith("restored: " + dataDir()).contains("revision  9");
            try (EtcdProcess etcd = start(version, plan)) {
                assertThat(etcd.api().get("/registry/a").orElseThrow().value().text())
                        .isEqualTo("three");
                assertThat(etcd.api().get("/registry/b")).isEmpty();
                assertThat(etcd.api().put("/registry/after", "restore")).isEqualTo(10);
            }
        }
    }

    @Test
    void reportsSameIdsAsEtcd() {
        Path snapshot = takeSnapshot(EtcdVersion.V3_6);
        try (MemberPlan plan = MemberPlan.loopback("m1")) {
            JsonNode result = restore(snapshot, plan, "--initial-cluster-token", "fresh", "-o", "json")
                    .orFail()
                    .json();

            try (EtcdProcess etcd = start(EtcdVersion.V3_6, plan)) {
                var status = etcd.api().maintenance().status();
                assertThat(result.path("memberId").asText()).isEqualTo(Long.toHexString(status.memberId()));
                assertThat(result.path("clusterId").asText()).isEqualTo(Long.toHexString(status.clusterId()));
            }
        }
    }

    @Test
    void bumpsRevision() {
        Path snapshot = takeSnapshot(EtcdVersion.V3_6);
        try (MemberPlan plan = MemberPlan.loopback("m1")) {
            restore(snapshot, plan, "--bump-revision", 1_000_000, "--mark-compacted")
                    .orFail();

            try (EtcdProcess etcd = start(EtcdVersion.V3_6, plan)) {
                assertThat(etcd.api().revision()).isEqualTo(1_000_009);
                assertThat(etcd.etcdctl().run("get", "/registry/a", "--rev=4").err())
                        .contains("required revision has been compacted");
            }
        }
    }

    @Test
    void requiresBothBumpFlags() {
        Path snapshot = SnapshotShape.ONE_KEY.of(EtcdVersion.V3_6).file();

        assertThat(restore(snapshot, "--bump-revision", 5).exit()).isEqualTo(40);
        assertThat(restore(snapshot, "--mark-compacted").exit()).isEqualTo(40);
        assertThat(restore(snapshot, "--bump-revision", -5, "--mark-compacted").exit())
                .isEqualTo(40);
        assertThat(dataDir()).doesNotExist();
    }

    @Test
    void archivesExistingDataOnlyOnRequest() throws IOException {
        Path snapshot = SnapshotShape.ONE_KEY.of(EtcdVersion.V3_6).file();
        restore(snapshot).orFail();
        byte[] before = Files.readAllBytes(dataDir().resolve("member/snap/db"));

        CommandLineRun refused = restore(snapshot);
        assertThat(refused.exit()).isEqualTo(30);
        assertThat(refused.err()).contains("--existing-data archive");
        assertThat(dataDir().resolve("member/snap/db")).hasBinaryContent(before);

        JsonNode archived = restore(snapshot, "--existing-data", "archive", "-o", "json")
                .orFail()
                .json();
        assertThat(Path.of(archived.path("archived").asText()).resolve("member/snap/db"))
                .hasBinaryContent(before);
    }

    @Test
    void isIdempotentWithRestoreId() {
        Path snapshot = SnapshotShape.ONE_KEY.of(EtcdVersion.V3_6).file();
        restore(snapshot, "--restore-id", "monday").orFail();

        CommandLineRun again = restore(snapshot, "--restore-id", "monday");
        CommandLineRun other = restore(snapshot, "--restore-id", "tuesday");

        assertThat(again.orFail().out()).startsWith("already restored: ");
        assertThat(other.exit()).isEqualTo(30);
    }

    @Test
    void usesWalDir() {
        Path snapshot = SnapshotShape.ONE_KEY.of(EtcdVersion.V3_6).file();
        Path wal = directory.resolve("wal");

        restore(snapshot, "--wal-dir", wal).orFail();

        assertThat(wal).isDirectoryContaining("glob:**.wal");
        assertThat(dataDir().resolve("member/wal")).doesNotExist();
    }

    @Test
    void acceptsCopiedDbOnlyWithFlag() {
        Path bare = SnapshotShape.BARE_DB.of(EtcdVersion.V3_6).file();

        assertThat(restore(bare).exit()).isEqualTo(20);
        assertThat(dataDir().resolve("member")).doesNotExist();
        restore(bare, "--skip-hash-check").orFail();
        assertThat(dataDir().resolve("member")).isDirectory();
    }

    @Test
    void acceptsEmptySnapshotOnlyWithFlag() {
        Path empty = SnapshotShape.EMPTY.of(EtcdVersion.V3_6).file();

        CommandLineRun refused = restore(empty);
        assertThat(refused.exit()).isEqualTo(20);
        assertThat(refused.err()).contains("--allow-empty");
        restore(empty, "--allow-empty").orFail();
    }

    @Test
    void checksAdjacentManifest() throws IOException {
        try (KnownSnapshots known = KnownSnapshots.create(EtcdVersion.V3_6, directory)) {
            Path saved = directory.resolve("saved.db");
            CommandLineRun.of("snapshot", "save", "--endpoints", known.server().clientUrl(), saved)
                    .orFail();
            Files.copy(directory.resolve("saved.db.manifest.json"), directory.resolve("backup.db.manifest.json"));

            CommandLineRun swapped = restore(known.backup());

            assertThat(swapped.exit()).isEqualTo(20);
            assertThat(swapped.err()).contains("this is not the expected snapshot");
            assertThat(dataDir().resolve("member")).doesNotExist();
            restore(saved).orFail();
        }
    }

    @Test
    void restoresFromUrlWithoutPrintingSignature() throws IOException {
        Path snapshot = SnapshotShape.ONE_KEY.of(EtcdVersion.V3_6).file();
        try (LocalFileServer server = LocalFileServer.serve(snapshot)) {
            String signed = server.url() + "?X-Amz-Signature=topsecret";

            CommandLineRun missing = restore(server.url() + "x?X-Amz-Signature=topsecret");
            CommandLineRun run = restore(signed);

            assertThat(run.orFail().out()).startsWith("restored: ");
            assertThat(missing.exit()).isEqualTo(10);
            assertThat(run.out() + run.err() + missing.out() + missing.err()).doesNotContain("topsecret");
        }
    }

    @Test
    void restoresFromUrlThroughAProxy() throws IOException {
        URI name = URI.create("http://backups.invalid:8080");
        try (LocalFileServer server = LocalFileServer.serve(
                        SnapshotShape.ONE_KEY.of(EtcdVersion.V3_6).file());
                LoopbackProxy proxy = LoopbackProxy.requiring("ops:topsecret")) {
            URI served = URI.create(server.url().toString());
            proxy.route(name, served);

            CommandLineRun run = restore(
                    name + served.getPath(),
                    "--proxy",
                    "http://ops:topsecret@" + proxy.url().getAuthority());

            assertThat(run.orFail().out() + run.err()).startsWith("restored: ").doesNotContain("topsecret");
        }
    }

    @Test
    void namesAProxyVariableThatItDoesNotUse() throws IOException {
        try (LocalFileServer server =
                LocalFileServer.serve(SnapshotShape.ONE_KEY.of(EtcdVersion.V3_6).file())) {
            CommandLineRun run = CommandLineRun.with(
                    Map.of("HTTP_PROXY", "http://ops:topsecret@127.0.0.1:1"),
                    "",
                    Optional.empty(),
                    "snapshot",
                    "restore",
                    server.url(),
                    "--data-dir",
                    dataDir());

            assertThat(run.orFail().err())
                    .contains("HTTP_PROXY is set, but not used", "--proxy http://USER:PASSWORD@127.0.0.1:1")
                    .doesNotContain("topsecret");
        }
    }

    @Test
    void resetsPasswordIdenticallyOnEveryMember() throws IOException {
        Path snapshot = SnapshotShape.AUTH.of(EtcdVersion.V3_6).file();
        try (ClusterPlan plan = ClusterPlan.loopback(2)) {
            for (MemberPlan member : plan.members()) {
                CommandLineRun run = CommandLineRun.with(
                        Map.of(),
                        "the new password\nand not this\n",
                        Optional.empty(),
                        "snapshot",
                        "restore",
                        snapshot,
                        "--data-dir=" + directory.resolve(member.name()),
                        "--name=" + member.name(),
                        "--initial-cluster=" + plan.initialCluster(),
                        "--initial-advertise-peer-urls=" + member.advertisedPeerUrls(),
                        "--reset-password-of=root",
                        "--password-file=-",
                        "--output=json");

                assertThat(run.orFail().json().path("notes"))
                        .singleElement()
                        .satisfies(note -> assertThat(note.asText()).startsWith("user root has the new password"));
                assertThat(run.out() + run.err()).doesNotContain("the new password\n", "$2a$");
            }
            assertThat(Files.mismatch(
                            database(plan.members().getFirst()),
                            database(plan.members().getLast())))
                    .isEqualTo(-1);
        }
        try (MemberPlan alone = MemberPlan.loopback("m1")) {
            List<Object> restore = List.of(
                    "snapshot",
                    "restore",
                    snapshot,
                    "--data-dir=" + dataDir(),
                    "--name=m1",
                    "--initial-cluster=" + alone.initialCluster(),
                    "--initial-advertise-peer-urls=" + alone.advertisedPeerUrls(),
                    "--reset-password-of=root");
            CommandLineRun.with(Map.of(), "", Optional.of("typed"), restore.toArray())
                    .orFail();
            try (EtcdProcess etcd = start(EtcdVersion.V3_6, alone)) {
                etcd.api().auth().login("root", "typed");
                assertThat(etcd.api().list("")).isNotEmpty();
            }
        }
    }

    @Test
    void rejectsInvalidPasswordReset() {
        Path snapshot = SnapshotShape.ONE_KEY.of(EtcdVersion.V3_6).file();

        assertThat(restore(snapshot, "--password-file", "-").err()).contains("--reset-password-of");
        assertThat(restore(snapshot, "--reset-password-of", "root").err()).contains("no terminal for a prompt");
        for (String password : List.of("", "x".repeat(73))) {
            CommandLineRun refused = CommandLineRun.with(
                    Map.of("ETCDCTL_PASSWORD", password),
                    "",
                    Optional.empty(),
                    "snapshot",
                    "restore",
                    snapshot,
                    "--data-dir=" + dataDir(),
                    "--reset-password-of=root");
            assertThat(refused.exit()).isEqualTo(40);
            assertThat(refused.err()).contains("1 to 72 bytes");
        }
        CommandLineRun nobody = CommandLineRun.with(
                Map.of("ETCDCTL_PASSWORD", "new"),
                "",
                Optional.empty(),
                "snapshot",
                "restore",
                snapshot,
                "--data-dir=" + dataDir(),
                "--reset-password-of=root");
        assertThat(nobody.exit()).isEqualTo(40);
        assertThat(nobody.err()).contains("the snapshot has no user root");
        assertThat(dataDir()).doesNotExist();
    }

    private Path database(MemberPlan member) {
        return directory.resolve(member.name()).resolve("member/snap/db");
    }

    private Path takeSnapshot(EtcdVersion version) {
        try (KnownSnapshots known = KnownSnapshots.create(version, directory)) {
            return known.backup();
        }
    }

    private Path dataDir() {
        return directory.resolve("restored");
    }

    private CommandLineRun restore(Path snapshot, MemberPlan plan, Object... more) {
        var arguments = new ArrayList<Object>(List.of(
                "--name",
                plan.name(),
                "--initial-cluster",
                plan.initialCluster(),
                "--initial-advertise-peer-urls",
                plan.advertisedPeerUrls()));
        arguments.addAll(Arrays.asList(more));
        return restore(snapshot, arguments.toArray());
    }

    private CommandLineRun restore(Object snapshot, Object... more) {
        var arguments = new ArrayList<Object>(List.of("snapshot", "restore", snapshot, "--data-dir", dataDir()));
        arguments.addAll(Arrays.asList(more));
        return CommandLineRun.of(arguments.toArray());
    }

    private EtcdProcess start(EtcdVersion version, MemberPlan plan) {
        return EtcdProcess.of(version).plan(plan).dataDir(dataDir()).start();
    }
}
