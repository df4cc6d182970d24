package dev.rekindle.localize;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.common.ticket.OutputLine;
import dev.rekindle.common.ticket.OutputLine.NumberField;
import dev.rekindle.common.ticket.OutputLine.TextField;
import dev.rekindle.common.ticket.TicketFile;
import dev.rekindle.localize.decode.ReferenceEncoder;
import dev.rekindle.localize.disk.DiskLock;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.MemberPlan;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code --role=Stage}, and that a restore gives the same result whatever it finds staged. */
@ExtendWith(SmallSnapshot.Resolver.class)
@Core
class StagedRestoreIT {
    private static final String HASH = "$2a$04$abcdefghijklmnopqrstuuUPO2FeC5J5MFtuQt0HJoNsN7Vs8OLxq";

    @TempDir
    private Path directory;

    private Path ticket = Path.of("");
    private Path object = Path.of("");
    private Path staged = Path.of("");
    private byte[] plain = {};
    private String peerUrl = "http://127.0.0.1:2380";

    @BeforeEach
    void writeTicket(SmallSnapshot snapshot) throws IOException {
        ticket = Files.createDirectory(directory.resolve("ticket"));
        staged = Files.createDirectories(directory.resolve("volume/.rekindle-staged"));
        plain = Files.readAllBytes(snapshot.file());
        object = Files.write(directory.resolve("object"), plain);
        put("url", object.toUri());
    }

    @ParameterizedTest
    @CsvSource({"plain, 0", "plain, 1000", "encoded, 0", "encoded, 1000", "packed, 0", "packed, 1000", "bare, 1000"})
    void equalsTheDownload(String form, long bump, SmallSnapshot snapshot) throws Exception {
        put("bump-revision", bump);
        switch (form) {
            case "encoded" -> {
                Files.write(object, ReferenceEncoder.encrypt(ReferenceEncoder.gzip(plain, 10_000)));
                put("encoding", TicketFile.GZIP_THEN_AES);
                put("data-key", ReferenceEncoder.KEY);
                put("associated-data", ReferenceEncoder.ASSOCIATED_DATA);
                put("size", plain.length);
            }
            case "packed" -> {
                Files.write(object, ReferenceEncoder.gzip(plain, 10_000));
                put("encoding", TicketFile.PACKED);
            }
            case "bare" -> {
                Files.write(object, Files.readAllBytes(snapshot.neverWritten().resolve("member/snap/db")));
                put("trailer", "Ignore");
                put("empty-keyspace", "Allow");
            }
            default -> {
                put("sha256", snapshot.facts().sha256());
                put("revision", snapshot.revision());
                put("hash-kv", snapshot.later().hash());
                put("compact-revision", snapshot.later().compactRevision());
            }
        }
        assertThat(stage().staged()).isTrue();

        assertEqualsDownload(true);
    }

    @Test
    void bootsWithNewPasswordAndTheReportedHash() throws Exception {
        try (EtcdProcess etcd = EtcdProcess.of(SmallSnapshot.VERSION).start()) {
            etcd.api().put("key", "value");
            etcd.api().auth().enable("old");
            etcd.etcdctl().user("root", "old").snapshotSave(object);
        }
        put("bump-revision", 1000);
        put("login-user", "root");
        put("login-hash", HASH);
        stage();

        try (MemberPlan plan = MemberPlan.loopback("m1")) {
            peerUrl = plan.advertisedPeerUrls();
            var hash = assertEqualsDownload(true).restoredHash().orElseThrow();
            try (EtcdProcess etcd = EtcdProcess.of(SmallSnapshot.VERSION)
                    .plan(plan)
                    .dataDir(staged.resolveSibling("data"))
                    .start()) {
                assertThat(etcd.etcdctl()
                                .user("root", "the new password")
                                .hashKv(hash.revision())
                                .hash())
                        .isEqualTo(Long.parseLong(hash.hash(), 16));
                etcd.api().auth().login("root", "the new password");
                assertThat(etcd.api().get("key")).isPresent();
                assertThat(etcd.api().put("key", "new")).isEqualTo(hash.revision() + 1);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "written",
                "meta page",
                "truncated",
                "no file",
                "linked file",
                "no marker",
                "cut marker",
                "changed marker",
                "linked marker",
                "newer marker",
                "token",
                "bump",
                "url"
            })
    void downloadsAfterAChange(String change) throws Exception {
        assertThat(stage().staged()).isTrue();
        Path file = staged.resolve("staged.db");
        Path marker = staged.resolve("staged.json");
        Path outside = Files.createDirectory(directory.resolve("outside"));
        FileTime time = Files.getLastModifiedTime(file);
        byte[] bytes = Files.readAllBytes(file);
        String json = Files.readString(marker);
        switch (change) {
            case "written" ->
                Files.setLastModifiedTime(file, FileTime.from(time.toInstant().plusSeconds(1)));
            case "meta page" -> {
                bytes[4096 + 40] ^= 1;
                Files.setLastModifiedTime(Files.write(file, bytes), time);
            }
            case "truncated" ->
                Files.setLastModifiedTime(Files.write(file, Arrays.copyOf(bytes, bytes.length - 4096)), time);
            case "no file" -> Files.delete(file);
            case "linked file" -> Files.createSymbolicLink(file, Files.move(file, outside.resolve("file")));
            case "no marker" -> Files.delete(marker);
            case "cut marker" -> Files.writeString(marker, json.substring(0, 50));
            case "changed marker" -> Files.writeString(marker, json.replace("totalKeys\":", "totalKeys\":1"));
            case "linked marker" -> Files.createSymbolicLink(marker, Files.move(marker, outside.resolve("file")));
            case "newer marker" -> Files.writeString(marker, json.replace("Version\":1", "Version\":2"));
            case "token" -> run("--role=Stage", "--staged-dir=" + staged, "--token=other");
            case "bump" -> put("bump-revision", 5);
            default -> put("url", Files.copy(object, outside.resolve("file")).toUri());
        }
        Map<String, String> before = DirectoryTrees.of(outside);

        assertEqualsDownload(false);
        assertThat(DirectoryTrees.of(outside)).isEqualTo(before);
    }

    @Test
    void ignoresALinkedDirectory() throws Exception {
        stage();
        Path outside = Files.move(staged, directory.resolve("outside"));
        Files.createSymbolicLink(staged, outside);

        assertThat(restore("Member", "volume").text(TextField.REASON)).isEqualTo("Restored");
        assertThat(outside.resolve("staged.db")).exists();
    }

    @Test
    void checksTheTicketAgain() throws Exception {
        stage();
        put("target-version", "3.4");

        assertThat(restore("Seed", "volume").text(TextField.REASON)).isEqualTo("VersionTooNew");
    }

    @Test
    void failsLikeTheRestoreAndLeavesNothing() throws Exception {
        stage();
        put("login-user", "nobody");
        put("login-hash", HASH);
        assertThat(stage().text(TextField.MESSAGE)).contains("the snapshot has no user nobody");
        assertThat(staged).isEmptyDirectory();

        plain[plain.length / 2] ^= 1;
        Files.write(object, plain);
        assertThat(stage().text(TextField.REASON)).isEqualTo("SnapshotCorrupt");
        assertThat(staged).isEmptyDirectory();

        Files.delete(staged);
        assertThat(stage().text(TextField.REASON)).isEqualTo("SnapshotCorrupt");
    }

    @Test
    void onlyVerifiesWhileAnotherPodStages() throws Exception {
        stage();
        try (DiskLock _ = new PosixDisk().tryLock(staged.resolve("staged.lock")).orElseThrow()) {
            OutputLine end = stage();

            assertThat(end.text(TextField.MESSAGE)).contains("another pod");
            assertThat(end.number(NumberField.BYTES)).contains((long) plain.length);
        }
        assertEqualsDownload(true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Joiner", "Rollback"})
    void otherRolesDeleteIt(String role) {
        assertThat(stage().staged()).isTrue();

        restore(role, "volume");

        assertThat(staged).doesNotExist();
    }

    @Test
    void deletesOnlyItsOwnFiles() throws Exception {
        Files.writeString(staged.resolve("db"), "of etcd");
        Map<String, String> before = DirectoryTrees.of(staged);
        assertThat(stage().staged()).isTrue();

        assertThat(run("--role=Unstage", "--staged-dir=" + staged).number(NumberField.EXIT_CODE))
                .contains(0L);
        assertThat(DirectoryTrees.of(staged)).isEqualTo(before);
    }

    /** Compares all files, the receipt included, and the termination message. */
    private OutputLine assertEqualsDownload(boolean usesStaged) throws IOException {
        OutputLine downloaded = restore("Member", "other");
        if (usesStaged) {
            Files.delete(object);
        }
        OutputLine end = restore("Member", "volume");

        assertThat(end.text(TextField.REASON)).as("%s", end).isEqualTo("Restored");
        assertThat(end.staged()).isEqualTo(usesStaged);
        String varying = "\"staged\":\\w+|\"timingsMs.*";
        assertThat(end.toString().replaceAll(varying, ""))
                .isEqualTo(downloaded.toString().replaceAll(varying, ""));
        assertThat(DirectoryTrees.of(directory.resolve("volume")))
                .isEqualTo(DirectoryTrees.of(directory.resolve("other")));
        return end;
    }

    private OutputLine stage() {
        return run("--role=Stage", "--staged-dir=" + staged, "--token=tok");
    }

    private OutputLine restore(String role, String volume) {
        return run(
                "--role=" + role,
                "--token=tok",
                "--",
                "etcd",
                "--name=m1",
                "--data-dir=" + directory.resolve(volume + "/data"),
                "--initial-cluster=m1=" + peerUrl,
                "--initial-advertise-peer-urls=" + peerUrl);
    }

    private OutputLine run(String... arguments) {
        var out = new ByteArrayOutputStream();
        new RestoreLocalize(
                        List.of(arguments),
                        Map.of("REKINDLE_TICKET_DIR", ticket.toString()),
                        new PrintStream(out, true, StandardCharsets.UTF_8))
                .run();
        return OutputLine.last(out.toString(StandardCharsets.UTF_8));
    }

    private void put(String name, Object value) throws IOException {
        Files.writeString(ticket.resolve(name), String.valueOf(value));
    }
}
