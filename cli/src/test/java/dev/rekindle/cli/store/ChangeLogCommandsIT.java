package dev.rekindle.cli.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.cli.ChosenSnapshot;
import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.cli.drill.StoreFixture;
import dev.rekindle.drill.DrillRecorder;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.StoredHistory;
import dev.rekindle.repository.encoding.Compression;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.encoding.RecipientKey;
import dev.rekindle.repository.encoding.Recipients;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.manifest.ManifestSigner;
import dev.rekindle.source.BuildDirectory;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdKeyValue;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Etcdutl;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the encrypted and signed log of a real etcd: a backup, two writes, a quiet second, a mass deletion, another backup. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Core
class ChangeLogCommandsIT {
    private static final String SECRET = "a-secret-value";

    @TempDir
    private Path directory;

    private Path shared = Path.of("");
    private String url = "";
    private Instant second = Instant.EPOCH;
    private long deletion;
    private List<EtcdKeyValue> before = List.of();

    @BeforeAll
    void recordAnAccident(@TempDir Path temporary) throws Exception {
        shared = temporary;
        url = Files.createDirectory(shared.resolve("store")).toUri().toString();
        for (String name : List.of("a", "b", "sign", "other")) {
            CommandLineRun.of(
                            "key",
                            "generate",
                            "--signing=" + (name.length() > 1),
                            "--private",
                            key(name + ".key"),
                            "--public",
                            key(name + ".pub"))
                    .orFail();
        }
        var encoding = new ObjectEncoding(
                Compression.GZIP,
                Optional.of(new Recipients(List.of(RecipientKey.read(key("a.pub")), RecipientKey.read(key("b.pub"))))));
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                ObjectStore store = StoreUrl.parse(url).openDirectory(Map.of());
                var recorder = new DrillRecorder(
                        new ChangeLog(store, ObjectPrefix.ROOT),
                        encoding,
                        Optional.of(ManifestSigner.of(key("sign.key"))),
                        etcd.clientUrl(),
                        ConnectionOptions.DEFAULTS)) {
            etcd.api().put("/keys/a", "old");
            recorder.takeBase(() -> backUp(etcd, "first"));
            etcd.api().put("/keys/a", SECRET);
            etcd.api().put("/keys/b\n", SECRET);
            before = etcd.api().list("/");
            second = recorder.awaitSecond();
            etcd.api().deletePrefix("/keys/");
            deletion = etcd.api().revision();
            backUp(etcd, "second");
            etcd.api().put("/later", SECRET);
            recorder.awaitMark(Instant.now());
        }
    }

    @Test
    void restoresToTheTimeThatLogPrints() {
        assertThat(run("log", url).orFail().out())
                .contains("put", "delete", "/later")
                .doesNotContain(SECRET, "b\n");
        assertThat(json("log", url, "--until", second.minusSeconds(3600)).path("changes"))
                .isEmpty();
        JsonNode changes = json("log", url, "--since", second.plusMillis(1), "--prefix", "/keys/")
                .path("changes");
        assertThat(changes.findValuesAsText("operation")).containsExactly("delete", "delete");

        CommandLineRun restored = restore("--at", changes.at("/0/time").asText(), "--restore-id", "once")
                .orFail();

        assertThat(restored.err()).containsPattern("--at is .* [-+]\\d\\d:\\d\\d");
        assertThat(restored.out()).contains("2 changes", "users and roles");
        assertThat(data().toFile().list()).containsExactly("member");
        assertServesTheEarlierKeys();
        // A repeated run succeeds even when its time has left the window.
        assertThat(restore("--at", "9h ago", "--restore-id", "once").orFail().out())
                .contains("already restored");
        assertThat(restore("--at", "end").exit()).isEqualTo(30);
    }

    @Test
    void buildsAFileForEtcdutl() {
        Path file = directory.resolve("built.db");
        run("snapshot", "build", url, file, "--at-revision", deletion - 1).orFail();

        assertThat(run("snapshot", "build", url, file).exit()).isEqualTo(30);
        assertThat(directory.toFile().list()).containsExactly("built.db");
        Etcdutl.of(EtcdVersion.V3_6)
                .run("snapshot", "restore", file.toString(), "--data-dir", data().toString())
                .orFail();
        assertServesTheEarlierKeys();
    }

    @Test
    void pointsToNewerChangesAndToTheRevisionForOtherMembers() {
        assertThat(restore().orFail().err()).contains("has newer changes", "--at end");
        String timeline = CommandLineRun.inJson("list", url)
                .orFail()
                .json()
                .at("/logs/0/ranges/0/timeline")
                .asText();
        assertThat(restore(
                                "--at",
                                "end",
                                "--existing-data",
                                "archive",
                                "--initial-cluster",
                                "default=http://localhost:2380,b=http://localhost:2381")
                        .orFail()
                        .out())
                .contains("other members with --at-revision " + (deletion + 1) + " --timeline " + timeline + ",");
    }

    @ParameterizedTest
    @CsvSource({
        "--at noon, is not a time",
        "--at 2020-01-01T00:00Z, the nearest recorded time",
        "--at-revision 999, the log has",
        "--at end --at-revision 3, mutually exclusive",
        "--before now --at end, mutually exclusive",
        "--timeline x, requires --at-revision",
        "--replay-increments, signs nothing",
        "--at-revision 3 --bump-revision 3 --mark-compacted, past revision 6"
    })
    void refusesAndLeavesNothing(String options, String message) {
        CommandLineRun refused = restore((Object[]) options.split(" ", -1));

        assertThat(refused.err()).contains(message);
        assertThat(refused.exit()).isEqualTo(40);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void opensPointsAndBackupsForARecovery() throws Exception {
        Path file = directory.resolve("recovery");
        run("key", "recovery", file, "--location", url).orFail();
        String recovery = "--recovery-file=" + file;
        Path abandoned = Files.createDirectory(directory.resolve("rekindle-build-9"));
        Files.createFile(abandoned.resolve("build.lock"));
        Files.createFile(abandoned.resolve("snapshot"));

        assertThat(ChosenSnapshot.of(recovery, "--at", second, "--scratch-dir", directory)
                        .revision())
                .isEqualTo(deletion - 1);
        assertThat(directory.toFile().list()).containsExactly("recovery");
        assertThat(ChosenSnapshot.of(recovery, "--at=end").keys()).containsExactly("/later");
        assertThat(ChosenSnapshot.of(recovery).text()).contains("/second-", " ago", "--at end");
        assertThat(ChosenSnapshot.of(recovery, "--at=2999-01-01T00:00Z").text())
                .contains("after the last recorded time", "last recorded state", "revision " + (deletion + 1));
        assertThat(ChosenSnapshot.refusal(recovery, "--at=2020-01-01T00:00Z")).contains("--from " + url + "first-");
        assertThat(ChosenSnapshot.refusal(recovery, "--at-revision=999")).contains("the log has");
        assertThat(ChosenSnapshot.refusal("--latest", url)).contains("--decrypt-key");
        assertThat(ChosenSnapshot.refusal("--from", url, "--verify-key", key("other.pub")))
                .contains("no verified backup");
        assertThat(ChosenSnapshot.refusal()).contains("--file", "--from", "--recovery-file");
    }

    @Test
    void opensTheBackupBeforeATimeWithoutALog() throws Exception {
        Path first = directory;
        try (var files = Files.newDirectoryStream(shared.resolve("store"), Files::isRegularFile)) {
            for (Path file : files) {
                Path copy = Files.copy(file, directory.resolve(file.getFileName()));
                first = copy.toString().matches(".*/first-.*enc") ? copy : first;
            }
        }
        String key = "--decrypt-key=" + key("a.key");

        assertThat(ChosenSnapshot.of("--from", directory, key, "--at", second.minusMillis(1))
                        .text())
                .contains("no change log", "/first-", "before the time asked for");
        assertThat(ChosenSnapshot.of("--file", first, key).keys()).containsExactly("/keys/a");
        assertThat(ChosenSnapshot.refusal("--file", first, key, "--at=end")).contains("selects its own backup");
        assertThat(ChosenSnapshot.refusal("--file", Files.copy(first, directory.resolve("alone.enc")), key))
                .contains("without its manifest");
        byte[] bytes = Files.readAllBytes(first);
        bytes[bytes.length / 2] ^= 1;
        assertThat(ChosenSnapshot.refusal("--file", Files.write(first, bytes), key))
                .contains("first-");
    }

    @ParameterizedTest
    @EnumSource(names = {"S3", "GCS"})
    void opensABucketForARecovery(StoreFixture.Kind kind) throws Exception {
        String bucket = StoreFixture.of(kind, directory).url();
        copy(bucket);
        Path file = directory.resolve("recovery");
        run("key", "recovery", file, "--location", bucket).orFail();

        assertThat(ChosenSnapshot.of("--recovery-file", file).revision()).isEqualTo(deletion);
        assertThat(ChosenSnapshot.of(
                                "--latest", bucket.replace("/?", "?"), "--decrypt-key", key("a.key"), "--at", second)
                        .revision())
                .isEqualTo(deletion - 1);
    }

    @Test
    void everyReadingCommandTakesAPathOrARecoveryFile() {
        Path file = directory.resolve("recovery");
        run("key", "recovery", file, "--location", url).orFail();
        for (String command : List.of("list", "log", "verify --deep", "prune --keep-last=1 --dry-run")) {
            Object[] words = command.split(" ", -1);
            run(join(words, shared.resolve("store"))).orFail();
            run(join(words, "--from", url)).orFail();
            CommandLineRun.of(join(words, "--recovery-file", file)).orFail();
        }
        Path built = directory.resolve("built.db");

        JsonNode older = json("snapshot", "build", built, "--recovery-file", file, "--before", second);

        assertThat(older.path("revision").asLong()).isEqualTo(2);
        assertThat(older.path("warnings").toString()).contains("has newer changes");
        CommandLineRun.of("restore", "--from", built, "--data-dir", directory.resolve("older"))
                .orFail();
        assertThat(json("restore", "--recovery-file", file, "--data-dir", data())
                        .path("warnings")
                        .toString())
                .contains("has newer changes");
    }

    @Test
    void namesTheEndForALaterTime() {
        CommandLineRun refused = restore("--at", second.plusSeconds(200));

        assertThat(refused.exit()).isEqualTo(40);
        assertThat(refused.err()).contains("quiet", "--at end", "--at-revision " + (deletion + 1));
    }

    @Test
    void buildsFromAnOlderBackupIfTheNewestIsDamaged() throws IOException {
        copy(directory.toUri());
        damage("second-*.enc");

        JsonNode built = json("snapshot", "build", directory, data());

        assertThat(built.path("revision").asLong()).isEqualTo(deletion + 1);
        assertThat(built.at("/replay/base").asText()).startsWith("first-");
        assertThat(built.path("warnings").toString()).contains("second-");
        damage("first-*.enc");
        assertThat(run("snapshot", "build", directory, directory.resolve("none"))
                        .exit())
                .isEqualTo(20);
        assertThat(run("verify", "--deep", directory).out()).contains("nothing restorable", "0 of 3 sound");
    }

    @Test
    void failsToVerifyALogWithoutABackup() throws IOException {
        copy(directory.toUri());
        try (var files = Files.newDirectoryStream(directory, Files::isRegularFile)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }

        assertThat(List.of(run("verify", directory), run("verify", "--deep", directory)))
                .allMatch(verify -> verify.exit() == 20 && verify.out().contains("nothing restorable"));
    }

    private void damage(String glob) throws IOException {
        try (var files = Files.newDirectoryStream(directory, glob)) {
            for (Path file : files) {
                byte[] bytes = Files.readAllBytes(file);
                bytes[bytes.length / 2] ^= 1;
                Files.write(file, bytes);
            }
        }
    }

    @Test
    void needsTheRightKeys() {
        assertThat(CommandLineRun.inJson("log", url).json().at("/error/next").asText())
                .contains("--decrypt-key");
        assertThat(CommandLineRun.of("log", url, "--verify-key", key("other.pub"))
                        .exit())
                .isEqualTo(20);
        assertThat(CommandLineRun.of("snapshot", "build", url, data()).err()).contains("--decrypt-key");
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @EnumSource(names = {"S3", "GCS"})
    void restoresFromACopyInABucket(StoreFixture.Kind kind) throws IOException {
        String bucket = StoreFixture.of(kind, directory).url();

        assertThat(copy(bucket).path("logSegments").asInt()).isPositive();
        assertThat(copy(bucket).path("logSegments").asText()).isEqualTo("0");
        assertThat(run("verify", "--deep", bucket).orFail().out()).contains("chain and every byte verified");
        assertThat(json("restore", "--latest", bucket, "--at", second, "--data-dir", data())
                        .path("revision")
                        .asLong())
                .isEqualTo(deletion - 1);
    }

    @Test
    void copiesAnEarlierBackupToAPathAndOnwardsWithItsHistory() throws IOException {
        Path near = Files.createDirectory(directory.resolve("near"));
        Path far = Files.createDirectory(directory.resolve("far"));
        Path file = directory.resolve("recovery");
        run("key", "recovery", file, "--location", url).orFail();

        JsonNode copy = CommandLineRun.inJson(
                        "copy", near, "--recovery-file", file, "--before", second, "--drop-signature")
                .orFail()
                .json();
        assertThat(copy.path("object").asText()).contains("first-");
        assertThat(copy.has("logSegments")).isFalse();

        try (var store = FileStore.open(near)) {
            StoredHistory.publish(store, ObjectPrefix.ROOT, HistoryRecord.undone(second, "aa"), Optional.empty());
        }
        CommandLineRun.of(
                        "copy", "--from", Path.of(URI.create(copy.path("object").asText())), far)
                .orFail();
        assertThat(far).isDirectoryRecursivelyContaining("glob:**.record");
    }

    @Test
    void reportsADamagedAndAMissingSegment() throws IOException {
        URI copy = directory.toUri();
        copy(copy);
        run("verify", copy).orFail();
        Path segment;
        try (Stream<Path> files = Files.walk(directory)) {
            segment = files.filter(file -> file.toString().endsWith(".segment"))
                    .sorted()
                    .toList()
                    .reversed()
                    .get(1);
        }
        Files.writeString(segment, "x", StandardOpenOption.APPEND);
        assertThat(run("verify", "--deep", copy).exit()).isEqualTo(20);

        Files.delete(segment);
        assertThat(run("verify", copy).exit()).isEqualTo(20);
        assertThat(CommandLineRun.of("list", copy).orFail().out()).contains("restorable", "GAP", "are missing");
    }

    @Test
    void prunesABaseOnlyWithItsChanges() {
        URI copy = directory.toUri();
        copy(copy);
        assertThat(prune("--dry-run=false").findValuesAsText("decision")).containsExactly("keep", "keep");
        assertThat(prune("--window=1ms", "--verify-key=" + key("other.pub"))
                        .path("logSegments")
                        .asInt())
                .isZero();

        JsonNode planned = prune("--window=1ms", "--dry-run");
        JsonNode pruned = prune("--window=1ms");

        assertThat(planned.findValuesAsText("decision")).containsExactly("keep", "remove");
        assertThat(pruned.findValuesAsText("outcome")).containsExactly("removed");
        assertThat(pruned.path("logSegments").asInt()).isPositive();
        assertThat(json("snapshot", "build", copy, data()).path("revision").asLong())
                .isEqualTo(deletion + 1);
    }

    @Test
    void deletesAWholeLogOnlyIfNobodyRecordsIt() throws IOException {
        copy(directory.toUri());
        assertThat(CommandLineRun.of("prune", shared.toUri(), "--delete-log").err())
                .contains("no change log of its own");
        assertThat(CommandLineRun.of("prune", directory.toUri(), "--delete-log", "--min-age=0")
                        .err())
                .contains("stop its recorder");
        List<Path> files = age("change_log");
        prune("--delete-log", "--dry-run");
        assertThat(files).allMatch(Files::exists);

        CommandLineRun.of("prune", directory.toUri(), "--delete-log").orFail();

        assertThat(files).noneMatch(Files::exists);
        assertThat(prune().findValuesAsText("decision")).containsExactly("keep", "remove");
    }

    @Test
    void deletesTheScratchOfKilledBuildsOnly() throws IOException {
        Path killed = Files.createDirectory(directory.resolve("rekindle-build-1"));
        Files.createFile(killed.resolve("build.lock"));
        Files.createFile(killed.resolve("snapshot"));
        Path foreign = Files.createDirectory(directory.resolve("rekindle-build-2"));
        try (var running = BuildDirectory.create(directory)) {
            run("snapshot", "build", url, data()).orFail();

            assertThat(List.of(killed, foreign, running.path()))
                    .map(Files::exists)
                    .containsExactly(false, true, true);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a26fbee", "777ecb5"})
    @Tag("soak")
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void earlierReleaseLeavesTheLogAlone(String commit) throws IOException {
        String jars = buildEarlier(commit);
        URI copy = directory.toUri();
        copy(copy);
        List<Path> files = age("change_log");

        assertThat(runEarlier(jars, "list", copy)).contains("2 backups");
        runEarlier(jars, "verify", "--deep", copy, "--decrypt-key", key("b.key"));
        assertThat(runEarlier(
                        jars,
                        "restore",
                        "--latest",
                        copy,
                        "--decrypt-key",
                        key("b.key"),
                        "--data-dir",
                        shared.resolve(commit)))
                .containsPattern("revision:? +" + deletion + "\\b");
        runEarlier(jars, "prune", copy, "--keep-last=1", "--min-age=1ms");

        assertThat(files).allMatch(Files::exists);
        assertThat(run("verify", "--deep", copy).orFail().out()).contains("chain and every byte verified");
        // It knows no pins, so it has deleted the first backup.
        assertThat(run("snapshot", "build", copy, data(), "--at", second).err()).contains("the nearest recorded time");
        assertThat(json("snapshot", "build", copy, data()).path("revision").asLong())
                .isEqualTo(deletion + 1);
    }

    @Test
    @Tag("soak")
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void earlierReleaseLeavesHistoryRecordsAlone(@TempDir Path copied) throws IOException {
        String jars = buildEarlier("267ccc96");
        URI store = directory.toUri();
        String trust = "--verify-key=" + key("sign.pub");
        String sign = "--sign-key=" + key("sign.key");
        String decrypt = "--decrypt-key=" + key("b.key");
        copy(store);
        String cluster = json("accept", store, sign).path("clusterId").asText();
        try (ObjectStore objects = StoreUrl.parse(store.toString()).openDirectory(Map.of())) {
            Instant longAgo = second.minus(Duration.ofDays(30));
            for (HistoryRecord record : List.of(
                    HistoryRecord.undone(longAgo, "abc"),
                    new HistoryRecord(HistoryRecord.Kind.RESTORED, longAgo, cluster, 1, true, Optional.of("old.db")))) {
                StoredHistory.publish(
                        objects, ObjectPrefix.ROOT, record, Optional.of(ManifestSigner.of(key("sign.key"))));
            }
        }
        List<Path> records = age(BackupKeys.historyOf(ObjectPrefix.ROOT).value());
        age("change_log");

        assertThat(runEarlier(jars, "list", store, trust)).contains("2 backups");
        runEarlier(jars, "verify", "--deep", store, trust, decrypt);
        assertThat(runEarlier(
                        jars,
                        "restore",
                        "--latest",
                        store,
                        "--at=end",
                        trust,
                        decrypt,
                        "--data-dir",
                        shared.resolve("earlier")))
                .containsPattern("revision:? +" + (deletion + 1) + "\\b");
        runEarlier(jars, "copy", store, copied.toUri(), trust, sign);
        // The first pass deletes the log, which pins the older backup.
        runEarlier(jars, "prune", store, trust, "--keep-last=1", "--min-age=0", "--delete-log");
        runEarlier(jars, "prune", store, trust, "--keep-last=1", "--min-age=0");

        assertThat(directory).isDirectoryNotContaining("glob:**/first-*");
        assertThat(records).hasSize(3).allMatch(Files::exists);
        JsonNode history = json("list", store).path("history");
        assertThat(history.path("ignored"))
                .as("records with a wrong digest or signature")
                .isEmpty();
        assertThat(history.findValuesAsText("kind")).contains("RESTORED", "ACCEPTED");
        run("verify", "--deep", store).orFail();
        assertThat(json("snapshot", "build", copied, data()).path("revision").asLong())
                .isEqualTo(deletion + 1);
    }

    private static String buildEarlier(String commit) {
        return Command.of(Path.of("../test/released/build"), "--cli", commit)
                .within(Duration.ofMinutes(30))
                .run()
                .orFail()
                .out()
                .strip();
    }

    private static String runEarlier(String jars, Object... words) {
        return Command.of(
                        Path.of(System.getProperty("java.home"), "bin", "java"),
                        Stream.of(join(new Object[] {"-cp", jars + "/*", "dev.rekindle.cli.Rekindle"}, words))
                                .map(String::valueOf)
                                .toArray(String[]::new))
                .run()
                .orFail()
                .out();
    }

    /** Makes the files in a subdirectory of the copy too old for any guard, and returns them. */
    private List<Path> age(String subdirectory) throws IOException {
        try (Stream<Path> paths = Files.walk(directory.resolve(subdirectory))) {
            List<Path> files = paths.filter(Files::isRegularFile).toList();
            for (Path file : files) {
                Files.setLastModifiedTime(file, FileTime.from(second.minus(Duration.ofDays(30))));
            }
            return files;
        }
    }

    private JsonNode prune(Object... options) {
        return CommandLineRun.inJson(
                        join(new Object[] {"prune", directory.toUri(), "--keep-last=1", "--min-age=0"}, options))
                .orFail()
                .json();
    }

    private JsonNode copy(Object to) {
        return CommandLineRun.inJson("copy", url, to, "--verify-key", key("sign.pub"), "--sign-key", key("sign.key"))
                .orFail()
                .json();
    }

    private CommandLineRun backUp(EtcdProcess etcd, String name) {
        return CommandLineRun.of(
                        "backup",
                        "--endpoints",
                        etcd.clientUrl(),
                        "--to",
                        url,
                        "--name",
                        name,
                        "--compress",
                        "--sign-key",
                        key("sign.key"),
                        "--recipient",
                        key("a.pub"),
                        "--recipient",
                        key("b.pub"))
                .orFail();
    }

    private void assertServesTheEarlierKeys() {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).dataDir(data()).start()) {
            assertThat(etcd.api().list("/")).isEqualTo(before);
        }
    }

    private CommandLineRun restore(Object... options) {
        return run(join(new Object[] {"restore", "--latest", url, "--data-dir", data()}, options));
    }

    private JsonNode json(Object... words) {
        return run(join(words, "-o", "json")).orFail().json();
    }

    private CommandLineRun run(Object... words) {
        return CommandLineRun.of(join(words, "--verify-key", key("sign.pub"), "--decrypt-key", key("b.key")));
    }

    private static Object[] join(Object[] first, Object... more) {
        return Stream.concat(Stream.of(first), Stream.of(more)).toArray();
    }

    private Path key(String name) {
        return shared.resolve(name);
    }

    private Path data() {
        return directory.resolve("data");
    }
}
