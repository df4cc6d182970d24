package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdBinary;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.RunningCommand;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.TestCache;
import dev.rekindle.testing.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code rekindle keep} as a process against a real etcd. */
class KeepIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final int TERMINATED = 143;

    @TempDir
    private Path directory = Path.of("");

    private Path backups = Path.of("");

    @BeforeEach
    void makeDirectory() throws IOException {
        backups = Files.createDirectory(directory.resolve("backups"));
    }

    @Test
    void backsUpImmediatelyAndDoesNotRepeatAfterRestart() throws IOException {
        TestCertificates certificates = TestCertificates.create(Files.createDirectory(directory.resolve("tls")));
        Path metrics = directory.resolve("keep.prom");
        try (EtcdProcess etcd =
                EtcdProcess.of(EtcdVersion.V3_6).tls(certificates).start()) {
            etcd.api().put("k", "v");
            Command keep = RealProcess.command(
                    "keep",
                    "--endpoints=" + etcd.clientUrl(),
                    "--cacert=" + certificates.ca(),
                    "--cert=" + certificates.client().certificate(),
                    "--key=" + certificates.client().key(),
                    "--to=" + backups.toUri(),
                    "--schedule=@yearly",
                    "--min-free=1MB",
                    "--metrics-file=" + metrics,
                    "-o",
                    "json");

            CommandResult first = until(keep, "\"Waiting\"");
            List<String> files = names();
            CommandResult second = until(keep, "\"Waiting\"");

            assertThat(events(first)).containsExactly("BackedUp", "Waiting");
            assertThat(events(second)).containsExactly("Waiting");
            assertThat(first.exit()).isEqualTo(TERMINATED);
            assertThat(names()).isEqualTo(files).hasSize(2);
            JsonNode backedUp = json(first.out().lines().findFirst().orElseThrow());
            assertThat(backedUp.path("revision").asLong()).isEqualTo(2);
            CommandLineRun.of("verify", "--deep", backedUp.path("object").asText())
                    .orFail();
            Instant due = Instant.parse(json(second.out().lines().findFirst().orElseThrow())
                    .path("until")
                    .asText());
            Command.of(Path.of("bash"), "-c", "\"$0\" check metrics <\"$1\"")
                    .with(List.of(TestCache.binary("promtool", "promtool").toString(), metrics.toString()))
                    .run()
                    .orFail();
            assertThat(Files.readString(metrics))
                    .contains("rekindle_keep_due_timestamp_seconds{store=\"file://" + backups + "/\"} "
                            + due.getEpochSecond() + ".000\n")
                    .contains("\nrekindle_keep_last_revision{store=\"file://" + backups + "/\"} 2\n");
        }
    }

    @Core
    @Test
    void recordsChangesAndStoresTheLastWhenItIsStopped(@EtcdBinary EtcdProcess etcd) throws IOException {
        Path metrics = directory.resolve("keep.prom");
        try (RunningCommand keep =
                        keep(etcd, "--continuous", "--metrics-file=" + metrics).start();
                FileStore store = FileStore.open(backups)) {
            awaitOutput(keep, "recording every change");
            assertThat(metrics)
                    .content()
                    .contains("etcd_backup_continuous_recording{store=\"file://" + backups + "/\"} 1");
            long revision = etcd.api().put("last", "write");
            keep.process().destroy();

            assertThat(keep.await(DEADLINE).exit()).isEqualTo(TERMINATED);
            assertThat(new Repository(store, ObjectPrefix.ROOT, Optional.empty(), List.of())
                            .resolve(new Selector.At(new RestorePoint.AtEnd()), Set.of())
                            .revision())
                    .isEqualTo(revision);
            assertThat(metrics).content().containsPattern("etcd_backup_continuous_recording.* 0\n");
        }
    }

    @Slow
    @Test
    void failsIfItsLastChangesAreNotStored(@EtcdBinary EtcdProcess etcd) throws IOException {
        try (RunningCommand keep = keep(etcd, "--continuous", "-o", "json").start()) {
            awaitOutput(keep, "recording every change");
            awaitOutput(keep, "\"Waiting\"");
            Files.move(backups, directory.resolve("away"));
            Files.createFile(backups);
            etcd.api().put("last", "write");

            keep.process().destroy();

            CommandResult result = keep.await(DEADLINE);
            assertThat(result.exit()).isEqualTo(10);
            assertThat(result.err()).startsWith("error: the recorder stopped before");
            assertThat(result.out())
                    .containsPattern(
                            "ChangesNotStored.*etcd is at revision 2, and the last stored revision is 1: .*backups");
        }
    }

    @Slow
    @Test
    void logsInWithAReplacedPassword() throws IOException {
        Path password = Files.writeString(directory.resolve("password"), "old\n");
        try (EtcdProcess etcd =
                EtcdProcess.of(EtcdVersion.V3_6).flags("--bcrypt-cost=4").start()) {
            etcd.api().auth().enable("new");
            try (RunningCommand keep =
                    keep(etcd, "--user=root", "--password-file=" + password).start()) {
                awaitOutput(keep, "wrong user or password");

                Files.writeString(password, "new\n");

                awaitOutput(keep, "backed up: ");
            }
        }
    }

    @Slow
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void recordsWithReplacedKeys(boolean trustsOldKey, @EtcdBinary EtcdProcess etcd) throws IOException {
        Path old = generateKeys("old");
        Path next = generateKeys("new");
        Path keys = Files.createSymbolicLink(directory.resolve("keys"), old);
        Command command = keep(
                        etcd,
                        "--continuous",
                        "--sign-key=" + keys.resolve("sign.key"),
                        "--recipient=" + keys.resolve("a.pub"),
                        "--recipient=" + keys.resolve("b.pub"))
                .with(trustsOldKey ? List.of("--verify-key=" + old.resolve("sign.pub")) : List.of());
        long revision;
        try (RunningCommand keep = command.start()) {
            awaitOutput(keep, "recording every change");
            etcd.api().put("k", "old");

            Files.move(Files.createSymbolicLink(directory.resolve("link"), next), keys, StandardCopyOption.ATOMIC_MOVE);

            Await.until(
                    "a backup with the new keys",
                    DEADLINE,
                    () -> keep.output().matches("(?s).*: stopped.*backed up: .*"),
                    keep::output);
            revision = etcd.api().put("k", "new");
            keep.process().destroy();
            assertThat(keep.await(DEADLINE).exit()).isEqualTo(TERMINATED);
        }

        CommandLineRun.of(
                        "snapshot",
                        "build",
                        backups.toUri(),
                        directory.resolve("built.db"),
                        "--at-revision=" + revision,
                        "--verify-key=" + next.resolve("sign.pub"),
                        "--decrypt-key=" + next.resolve("a.key"))
                .orFail();
        try (FileStore store = FileStore.open(backups)) {
            assertThat(LogIndex.read(new ChangeLog(store, ObjectPrefix.ROOT)).timelines())
                    .hasSize(trustsOldKey ? 1 : 2);
        }
    }

    private Path generateKeys(String name) throws IOException {
        Path keys = Files.createDirectory(directory.resolve(name));
        for (String key : List.of("sign", "a", "b")) {
            var words = new ArrayList<>(List.of("key", "generate"));
            words.addAll(List.of("--private=" + keys.resolve(key + ".key"), "--public=" + keys.resolve(key + ".pub")));
            words.addAll(key.equals("sign") ? List.of("--signing") : List.of());
            CommandLineRun.of(words.toArray()).orFail();
        }
        return keys;
    }

    @Test
    void recordsNothingOnAFullVolume(@EtcdBinary EtcdProcess etcd) throws IOException {
        try (RunningCommand keep =
                keep(etcd, "--continuous", "--min-free=900000TB").start()) {
            awaitOutput(keep, "would leave less free space than --min-free");
            awaitOutput(keep, "continuous backup: ");
            assertThat(names()).isEmpty();
        }
    }

    /** Simulates a volume that is mounted after the container has started. */
    @Test
    void retriesAfterFailure(@EtcdBinary EtcdProcess etcd) throws IOException {
        Files.delete(backups);
        try (RunningCommand keep = keep(etcd).start()) {
            awaitOutput(keep, "does not exist; create it or mount its volume first; retrying at ");

            Files.createDirectory(backups);

            awaitOutput(keep, "backed up: file://" + backups);
            awaitOutput(keep, "warning: the snapshot has no keys");
        }
    }

    @Test
    void skipsBackupThatWouldFillVolume(@EtcdBinary EtcdProcess etcd) throws IOException {
        try (RunningCommand keep = keep(etcd, "--min-free=900000TB").start()) {
            awaitOutput(keep, "would leave less free space than --min-free: expected 900 PB free, found ");
            assertThat(names()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--schedule=60 * * * *, --to=file:///tmp/, --schedule '60 * * * *' is invalid",
        "--continuous, --window=36d, --window must be from 1m to 35d",
        "--schedule=@daily, --to=s3://backups/m1/, --min-free requires a file:/// store",
        "--schedule=@daily, --to=/var/backups/, expected a store URL",
    })
    void exitsOnInvalidOptions(String schedule, String to, String message) {
        CommandLineRun run = CommandLineRun.of("keep", schedule, to, "--min-free=1GiB");

        assertThat(run.exit()).as(run.toString()).isEqualTo(40);
        assertThat(run.err()).contains(message);
    }

    private Command keep(EtcdProcess etcd, String... more) {
        return RealProcess.command(
                        "keep", "--endpoints=" + etcd.clientUrl(), "--to=file://" + backups + "/", "--schedule=@yearly")
                .with(List.of(more));
    }

    private static CommandResult until(Command command, String word) {
        try (RunningCommand running = command.start()) {
            awaitOutput(running, word);
            Command.of(Path.of("kill"), "-TERM", Long.toString(running.process().pid()))
                    .run()
                    .orFail();
            return running.await(DEADLINE);
        }
    }

    private static void awaitOutput(RunningCommand command, String word) {
        Await.until(word, DEADLINE, () -> command.output().contains(word), () -> "; output: " + command.output());
    }

    private static List<String> events(CommandResult result) {
        return result.out()
                .lines()
                .map(line -> json(line).path("event").asText())
                .toList();
    }

    private static JsonNode json(String line) {
        try {
            return new ObjectMapper().readTree(line);
        } catch (JsonProcessingException e) {
            throw new AssertionError("no JSON: " + line, e);
        }
    }

    private List<String> names() throws IOException {
        try (Stream<Path> names = Files.list(backups)) {
            return names.map(name -> name.getFileName().toString()).sorted().toList();
        }
    }
}
