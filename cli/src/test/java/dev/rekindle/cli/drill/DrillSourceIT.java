package dev.rekindle.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.drill.DrillRecorder;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.source.BuildDirectory;
import dev.rekindle.testing.EtcdBinary;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code drill} selects, and where it keeps its copy. */
class DrillSourceIT {
    @TempDir
    private Path temp = Path.of("");

    @TempDir
    private Path backups = Path.of("");

    @Test
    void drillsPointsAndWarnsOfNewerChanges(@EtcdBinary EtcdProcess etcd) throws Exception {
        etcd.api().put("/a", "old");
        long revision;
        try (FileStore store = FileStore.open(backups);
                var recorder = new DrillRecorder(
                        new ChangeLog(store, ObjectPrefix.ROOT),
                        ObjectEncoding.PLAIN,
                        Optional.empty(),
                        etcd.clientUrl(),
                        ConnectionOptions.DEFAULTS)) {
            recorder.takeBase(() -> backUp(etcd, "base"));
            revision = etcd.api().put("/a", "wanted");
            etcd.api().put("/a", "last");
            recorder.awaitMark(Instant.now());
        }

        JsonNode point = drill("--from", backups, "--at-revision", revision, "--expect-value=/a=wanted")
                .orFail()
                .json();
        drill("--from", backups, "--at=end", "--expect-value=/a=last").orFail();
        Path junit = temp.resolve("drill.xml");
        JsonNode full = drill("--from", backups, "--expect-value=/a=old", "--report", temp, "--junit", junit)
                .orFail()
                .json();
        CommandLineRun early = drill("--from", backups, "--before=2020-01-01T00:00:00Z");

        assertThat(point.at("/identity/revision").asLong()).isEqualTo(revision);
        assertThat(List.of(
                        full.at("/warnings/0").asText(),
                        Files.readString(junit),
                        Files.readString(temp.resolve("report.html"))))
                .allMatch(text -> text.contains("newer changes"));
        assertThat(early.json().at("/steps/0/message").asText()).contains("no verified backup from before");
        assertThat(drill("--at=end").exit()).isEqualTo(40);
    }

    @Test
    void readsRecoveryFileAndDeletesCopyOfKilledDrill(@EtcdBinary EtcdProcess etcd) throws IOException {
        etcd.api().put("/a", "v");
        for (String name : List.of("a", "b")) {
            CommandLineRun.of(
                            "key", "generate", "--private", temp.resolve(name), "--public", temp.resolve(name + ".pub"))
                    .orFail();
        }
        Path verifyKey = temp.resolve("signing.pub");
        CommandLineRun.of("key", "generate", "--signing", "--private", temp.resolve("signing"), "--public", verifyKey)
                .orFail();
        backUp(
                etcd,
                "sealed",
                "--recipient",
                temp.resolve("a.pub"),
                "--recipient",
                temp.resolve("b.pub"),
                "--sign-key",
                temp.resolve("signing"));
        Path recovery = temp.resolve("prod.recovery");
        CommandLineRun.of(
                        "key",
                        "recovery",
                        recovery,
                        "--location",
                        backups.toUri(),
                        "--decrypt-key",
                        temp.resolve("a"),
                        "--verify-key",
                        verifyKey)
                .orFail();
        BuildDirectory killed = BuildDirectory.create(temp);
        Files.writeString(killed.path().resolve("copy.db"), "a Secret");
        killed.lock().close();

        drill("--recovery-file", recovery).orFail();

        assertThat(temp).isDirectoryNotContaining(Files::isDirectory);
    }

    @Test
    void drillsFilesWithAndWithoutManifest(@EtcdBinary EtcdProcess etcd) throws IOException {
        etcd.api().put("/a", "v");
        CommandLineRun.of("snapshot", "save", "--endpoints", etcd.clientUrl(), temp.resolve("saved.db"))
                .orFail();
        Path renamed = Files.move(temp.resolve("saved.db"), temp.resolve("renamed.db"));
        Path packed = temp.resolve("packed.gz");
        try (var out = new GZIPOutputStream(Files.newOutputStream(packed))) {
            Files.copy(renamed, out);
        }

        drill("--from", packed).orFail();
        drill("--from", renamed).orFail();
        Files.move(temp.resolve("saved.db.manifest.json"), temp.resolve("renamed.db.manifest.json"));
        assertThat(drill("--from", renamed).orFail().err()).contains("must match");
    }

    @Test
    void writesReportsForMissingAndRefusedFiles(@EtcdBinary EtcdProcess etcd) throws IOException {
        etcd.api().put("/a", "v");
        backUp(etcd, "cut");
        Path cut = backups.resolve(CommandLineRun.inJson("list", backups)
                .json()
                .at("/history/latest/key")
                .asText());
        Files.write(cut, Arrays.copyOf(Files.readAllBytes(cut), 10_000));

        assertReportsFailure(temp.resolve("missing.db"), 10);
        assertReportsFailure(cut, 20);
        assertReportsFailure(Files.copy(cut, temp.resolve("alone.db.enc")), 20);
    }

    @Test
    @Timeout(100)
    void blamesNoSnapshotForAMissingOrWrongLogin(@EtcdBinary EtcdProcess etcd) {
        etcd.api().put("/a", "v");
        etcd.api().auth().enable("secret");
        backUp(etcd, "locked", "--user=root:secret");

        CommandLineRun missing = drill("--from", backups);

        assertThat(missing.exit()).as(missing.out()).isEqualTo(40);
        assertThat(missing.json().at("/steps/1/verdict").asText()).isEqualTo("PROVED");
        assertThat(missing.json().at("/steps/2/message").asText()).contains("--user root");
        CommandLineRun wrong = drill("--from", backups, "--user=root:wrong");
        assertThat(wrong.exit()).as(wrong.out()).isEqualTo(10);
        assertThat(wrong.out()).contains("password").doesNotContain("did not answer");
        drill("--from", backups, "--user=root:secret").orFail();
    }

    @Test
    void blamesNoEncryptedFileForAMissingKey(@EtcdBinary EtcdProcess etcd) throws IOException {
        for (String name : List.of("a", "b")) {
            CommandLineRun.of(
                            "key", "generate", "--private", temp.resolve(name), "--public", temp.resolve(name + ".pub"))
                    .orFail();
        }
        etcd.api().put("/a", "v");
        CommandLineRun backup = backUp(
                etcd,
                "sealed",
                "--recipient",
                temp.resolve("a.pub"),
                "--recipient",
                temp.resolve("b.pub"),
                "-o",
                "json");
        Path file = backups.resolve(backup.json().path("key").asText());

        assertThat(List.of(
                        CommandLineRun.of("snapshot", "status", file),
                        CommandLineRun.of("snapshot", "verify", file),
                        CommandLineRun.of("snapshot", "ls", file),
                        CommandLineRun.of("snapshot", "restore", file, "--data-dir", temp.resolve("data")),
                        drill("--from", file),
                        drill("--from", Files.copy(file, temp.resolve("alone.db.enc")))))
                .extracting(CommandLineRun::exit)
                .containsOnly(40);
        CommandLineRun.of("snapshot", "build", file, temp.resolve("plain.db"), "--decrypt-key", temp.resolve("a"))
                .orFail();
    }

    private void assertReportsFailure(Path file, int exit) {
        Path junit = temp.resolve(file.getFileName() + ".xml");
        CommandLineRun run = drill("--from", file, "--junit", junit);

        assertThat(run.exit()).as(run.out()).isEqualTo(exit);
        assertThat(run.json().at("/steps/0/message").asText()).isNotEmpty();
        assertThat(junit).content().containsAnyOf("<failure", "<error");
    }

    @Test
    void warnsOfIncrementsBesideAFile(@EtcdBinary EtcdProcess etcd) throws IOException {
        etcd.api().put("/a", "v");
        Path full = backups.resolve("Full-00000000-00000002-1796000000");
        etcd.etcdctl().snapshotSave(full);
        Files.writeString(backups.resolve("Incr-00000003-00000300-1796000300.gz"), "events");

        CommandLineRun run = drill("--from", full).orFail();

        assertThat(List.of(run.err(), run.json().at("/warnings/0").asText()))
                .allMatch(text -> text.contains("--replay-increments"));
        assertThat(drill("--from", full.toUri(), "--without-manifest").exit()).isEqualTo(30);
    }

    private CommandLineRun backUp(EtcdProcess etcd, String name, Object... options) {
        return run(List.of("backup", "--endpoints", etcd.clientUrl(), "--to", backups.toUri(), "--name", name), options)
                .orFail();
    }

    private CommandLineRun drill(Object... options) {
        return run(
                List.of(
                        "drill",
                        "-o",
                        "json",
                        "--dir",
                        temp,
                        "--etcd",
                        EtcdVersion.V3_6.binaries().directory()),
                options);
    }

    private static CommandLineRun run(List<Object> command, Object... options) {
        return CommandLineRun.of(
                Stream.concat(command.stream(), Stream.of(options)).toArray());
    }
}
