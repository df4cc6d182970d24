package dev.rekindle.cli.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.cli.ChosenSnapshot;
import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.cli.drill.StoreFixture;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Lzw;
import dev.rekindle.testing.store.Minio;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests snapshots with the names and compression that other tools use, according to their source code. */
@TestInstance(Lifecycle.PER_CLASS)
@Core
class OtherToolsIT {
    private static final int KEYS = 50;

    @TempDir
    private Path directory;

    private Path snapshot = Path.of("");
    private Path place = Path.of("");

    @BeforeAll
    void takeASnapshotWithEtcdctl(@TempDir Path made) {
        snapshot = made.resolve("plain.db");
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            for (int i = 0; i < KEYS; i++) {
                etcd.api().put("key/" + i, "value " + i);
            }
            etcd.etcdctl().snapshotSave(snapshot);
        }
    }

    @BeforeEach
    void makeStore() throws IOException {
        place = Files.createTempDirectory(directory, "store");
    }

    @ParameterizedTest
    @CsvSource({
        "etcd-snapshot-node-1-1796000000, k3s or RKE2, plain",
        "on-demand-node-1-1796000000.zip, k3s or RKE2, zip",
        "Full-00000000-00000051-1796000000, etcd-druid, plain",
        "Full-00000000-00000051-1796000000.gz, etcd-druid, gzip",
        "Full-00000000-00000051-1796000000.zlib.final, etcd-druid, zlib",
        "Full-00000000-00000051-1796000000.Z, etcd-druid, lzw",
        "snapshot_2026-05-01_020000.db, OpenShift, plain",
        "prod-hourly-2026-05-01t02-00-00.db.gz, KKP, gzip",
        "prod-2026.snap, talos-backup, plain",
        "mine.db, '', plain"
    })
    void restoresSnapshotsOfOtherTools(String name, String tool, String packing) throws Exception {
        pack(packing, place.resolve(name));
        String url = place.toUri() + name;
        Path data = place.resolve("data");

        JsonNode entry = CommandLineRun.inJson("list", place.toUri())
                .orFail()
                .json()
                .path("entries")
                .get(0);
        assertThat(entry.path("explanation").asText()).contains(tool);
        CommandLineRun refused = CommandLineRun.inJson("restore", "--from", url, "--data-dir", data);
        assertThat(refused.exit()).isEqualTo(20);
        assertThat(refused.err()).contains("--without-manifest", "rekindle snapshot restore");
        CommandLineRun verified =
                CommandLineRun.inJson("verify", "--deep", place.toUri()).orFail();
        assertThat(verified.json().path("sound").asBoolean()).isTrue();
        assertThat(CommandLineRun.inJson("verify", place.toUri()).exit()).isEqualTo(40);

        CommandLineRun.inJson("restore", "--from", url, "--without-manifest", "--data-dir", data)
                .orFail();
        assertKeys(data);
        assertThat(ChosenSnapshot.of("--file", place.resolve(name)).keys()).hasSize(KEYS);
    }

    @Test
    void requiresFlagToSkipDruidDeltas() throws IOException {
        String full = "Full-00000000-00000051-1796000000";
        Files.copy(snapshot, place.resolve(full));
        Files.writeString(place.resolve("Incr-00000052-00000300-1796000300.gz"), "events");
        Files.writeString(place.resolve("Incr-00000301-00000451-1796000600.gz"), "events");
        Path data = place.resolve("data");

        CommandLineRun fromStore = CommandLineRun.inJson(
                "restore", "--from", place.toUri() + full, "--without-manifest", "--data-dir", data);
        CommandLineRun fromFile = CommandLineRun.inJson("snapshot", "restore", place.resolve(full), "--data-dir", data);

        for (CommandLineRun refused : new CommandLineRun[] {fromStore, fromFile}) {
            assertThat(refused.exit()).isEqualTo(30);
            assertThat(refused.err())
                    .contains("2 files of events", "400 revisions", "--replay-increments", "--ignore-increments");
        }
        assertThat(data).doesNotExist();
        CommandLineRun.inJson("snapshot", "restore", place.resolve(full), "--ignore-increments", "--data-dir", data)
                .orFail();
    }

    @Test
    void replaysDruidDeltas() throws Exception {
        Path full = place.resolve("Full-00000000-00000051-1796000000.Z");
        pack("lzw", full);
        byte[] events = """
                [{"time":"2026-11-30T00:55:00Z","etcdEvent":{"kv":{"key":"bmV3","value":"eA==","create_revision":52,"mod_revision":52,"version":1}}}]""".getBytes(StandardCharsets.UTF_8);
        Path delta = Files.write(place.resolve("Incr-00000052-00000052-1796000300"), events);
        Files.write(delta, MessageDigest.getInstance("SHA-256").digest(events), StandardOpenOption.APPEND);
        String replay = "--replay-increments";

        assertThat(List.of(
                        CommandLineRun.inJson(
                                "restore", "--from", full.toUri(), replay, "--data-dir", place.resolve("a")),
                        CommandLineRun.inJson("snapshot", "restore", full, replay, "--data-dir", place.resolve("b")),
                        CommandLineRun.inJson(
                                "snapshot", "build", full, place.resolve("c"), replay, "--at-revision=51")))
                .extracting(run -> run.orFail().json().path("revision").asInt())
                .containsExactly(52, 52, 51);
        assertThat(ChosenSnapshot.of("--file", full, replay).keys()).contains("new");
        assertThat(ChosenSnapshot.of("--from", full.toUri(), "--ignore-increments")
                        .keys())
                .hasSize(KEYS);
        assertThat(ChosenSnapshot.refusal("--file", full)).contains(replay);
    }

    @Test
    void detectsDamageWithoutManifest() throws IOException {
        byte[] bytes = Files.readAllBytes(snapshot);
        bytes[bytes.length / 2] ^= 1;
        Files.write(place.resolve("etcd-snapshot-node-1-1796000000"), bytes);

        CommandLineRun verified = CommandLineRun.inJson("verify", "--deep", place.toUri());

        assertThat(verified.exit()).isEqualTo(20);
        assertThat(verified.json().path("backups").get(0).path("verdict").asText())
                .isEqualTo("not sound");
        assertThat(ChosenSnapshot.refusal("--file", place.resolve("etcd-snapshot-node-1-1796000000")))
                .contains("1796000000: ", "expected");
    }

    @Test
    void opensASavedFileAndAMembersDatabaseForARecovery() throws Exception {
        Path saved = place.resolve("saved.db");
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            etcd.api().put("a", "x");
            CommandLineRun.of("snapshot", "save", saved, "--endpoints", etcd.clientUrl())
                    .orFail();
            etcd.api().put("b", "x");
            etcd.etcdctl().snapshotSave(place.resolve("later.db"));
            etcd.stop();
            assertThat(ChosenSnapshot.of("--file", etcd.database()).text()).contains("has no SHA-256", "revision 3");
        }
        assertThat(ChosenSnapshot.of("--file", saved).text()).contains("revision 2, taken");
        Files.write(saved, Files.readAllBytes(place.resolve("later.db")));
        assertThat(ChosenSnapshot.refusal("--file", saved)).contains("manifest");
    }

    @Test
    void opensAnObjectAndASignedUrlForARecovery() throws Exception {
        String url = StoreFixture.of(StoreFixture.Kind.S3, place).url().replace("/?", "/mine.db?");
        String bucket = URI.create(url).getHost();
        var s3 = Minio.shared().requests();
        s3.put(bucket, "prod/mine.db", Files.readAllBytes(snapshot));
        Path key = place.resolve("sign.pub");
        CommandLineRun.of("key", "generate", "--signing", "--private", place.resolve("sign.key"), "--public", key)
                .orFail();

        assertThat(ChosenSnapshot.of("--from", url).keys()).hasSize(KEYS);
        assertThat(ChosenSnapshot.refusal("--from", url, "--verify-key", key)).contains("no signature");
        ChosenSnapshot signed = ChosenSnapshot.once(
                "--from", s3.presigned(bucket, s3.versions(bucket).getFirst(), Duration.ofHours(1)));
        assertThat(signed.keys()).hasSize(KEYS);
        assertThat(signed.text() + signed.options()).contains("mine.db?QUERY").doesNotContain("X-Amz", "SHA-256");
    }

    @Test
    void suggestsCommandForUnsupportedCompression() throws IOException {
        Path zstd = place.resolve("prod.db.zst");
        Files.write(zstd, new byte[] {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd, 4, 0, 0, 0});

        CommandLineRun restore =
                CommandLineRun.inJson("snapshot", "restore", zstd, "--data-dir", place.resolve("data"));
        CommandLineRun status = CommandLineRun.inJson("snapshot", "status", zstd);

        assertThat(restore.exit()).isEqualTo(20);
        assertThat(restore.err()).contains("is packed with zstd", "zstd -d");
        assertThat(status.exit()).isEqualTo(20);
        assertThat(status.err()).contains("is packed with zstd", "zstd -d");
    }

    private static void assertKeys(Path data) {
        try (EtcdProcess restored =
                EtcdProcess.of(EtcdVersion.V3_6).dataDir(data).start()) {
            assertThat(restored.api().list("key/"))
                    .hasSize(KEYS)
                    .allSatisfy(entry -> assertThat(entry.value())
                            .hasToString("value " + entry.key().toString().substring("key/".length())));
        }
    }

    private void pack(String packing, Path target) throws IOException {
        switch (packing) {
            case "plain" -> Files.copy(snapshot, target);
            case "lzw" -> Files.write(target, Lzw.pack(Files.readAllBytes(snapshot)));
            case "zip" -> {
                try (var zip = new ZipOutputStream(Files.newOutputStream(target))) {
                    zip.putNextEntry(new ZipEntry("etcd-snapshot-node-1"));
                    Files.copy(snapshot, zip);
                }
            }
            default -> {
                OutputStream file = Files.newOutputStream(target);
                try (OutputStream packed =
                        packing.equals("gzip") ? new GZIPOutputStream(file) : new DeflaterOutputStream(file)) {
                    Files.copy(snapshot, packed);
                }
            }
        }
    }
}
