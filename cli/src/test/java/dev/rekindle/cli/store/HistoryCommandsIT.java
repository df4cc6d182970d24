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
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.catalogue.StoredHistory;
import dev.rekindle.repository.encoding.Compression;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the advice of refusals as it is printed. */
class HistoryCommandsIT {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void refusesAnEmptiedEtcdUntilItIsAccepted() throws Exception {
        String url = StoreFixture.of(StoreFixture.Kind.S3, directory).url();
        String sign = signingKey("own");
        String trust = "--verify-key=" + directory.resolve("own.pub");
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            List.of("a", "b", "c", "d").forEach(key -> etcd.api().put(key, "x"));
            backUp(etcd, url, "before", sign);
            assertThat(CommandLineRun.of("list", url).orFail().out()).doesNotContain("history", "--latest");
            etcd.kill();
            Files.move(etcd.dataDir().resolve("member"), directory.resolve("lost"));
            etcd.restart();
            etcd.api().put("new", "x");
            backUp(etcd, url, "after", sign);
        }

        JsonNode error = CommandLineRun.inJson("restore", "--from", url, "--data-dir", directory.resolve("data"))
                .json()
                .path("error");

        assertThat(error.path("reason").asText()).isEqualTo("BackupAmbiguous");
        assertThat(keysOfEachChoice(error)).containsExactly(List.of("a", "b", "c", "d"), List.of("new"));
        assertThat(CommandLineRun.of("list", url).orFail().out()).contains("UNEXPLAINED", "--latest refuses");
        assertThat(decisions(url)).containsExactly("keep", "keep");
        String backup = error.path("next").asText().replaceFirst(".*rekindle accept '(.*)' --sign-key FILE", "$1");
        assertThat(CommandLineRun.of("accept", backup).err()).contains("is signed", "--sign-key");
        assertThat(CommandLineRun.of("accept", url, trust, signingKey("other")).exit())
                .isEqualTo(40);

        CommandLineRun.of("accept", backup, sign).orFail();
        CommandLineRun.of("accept", url, trust, sign).orFail();

        assertThat(ChosenSnapshot.of("--from", url, trust).keys()).containsExactly("new");
        JsonNode history =
                CommandLineRun.inJson("list", url, trust).orFail().json().path("history");
        assertThat(history.findValuesAsText("kind")).containsExactly("ACCEPTED");
        assertThat(history.path("ignored")).isEmpty();
        assertThat(history.at("/latest/key").asText()).startsWith("after-");
        assertThat(decisions(url)).containsExactly("keep", "remove");
    }

    @Test
    void offersAnUndoneBackupOnlyByItsName() throws Exception {
        String url = Files.createDirectory(directory.resolve("store")).toUri().toString();
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                ObjectStore store = StoreUrl.parse(url).openDirectory(Map.of())) {
            etcd.api().put("restored", "x");
            backUp(etcd, url, "only", "--compress");
            String cluster = CommandLineRun.inJson("list", url)
                    .json()
                    .findValue("clusterId")
                    .asText();
            StoredHistory.publish(
                    store, ObjectPrefix.ROOT, HistoryRecord.undone(Instant.now(), cluster), Optional.empty());
        }

        JsonNode error = CommandLineRun.inJson("restore", "--from", url, "--data-dir", directory.resolve("data"))
                .json()
                .path("error");

        assertThat(keysOfEachChoice(error)).containsExactly(List.of("restored"));
        assertThat(error.path("next").asText()).doesNotContain("accept");
        assertThat(CommandLineRun.of("accept", url).err()).contains("was undone afterwards");
        assertThat(CommandLineRun.inJson("list", url).json().path("history").findValuesAsText("kind"))
                .containsExactly("UNDONE");
    }

    @Test
    void refusesATimeThatTwoEtcdsHaveRecorded() throws Exception {
        String url = Files.createDirectory(directory.resolve("store")).toUri().toString();
        Instant time;
        try (EtcdProcess production = EtcdProcess.of(EtcdVersion.V3_6).start();
                EtcdProcess staging = EtcdProcess.of(EtcdVersion.V3_6).start();
                ObjectStore store = StoreUrl.parse(url).openDirectory(Map.of());
                DrillRecorder first = record(production, store, "production");
                DrillRecorder second = record(staging, store, "staging")) {
            time = second.awaitSecond();
            first.awaitMark(time.plusSeconds(1));
        }

        CommandLineRun refused =
                CommandLineRun.inJson("snapshot", "build", url, directory.resolve("built.db"), "--at", time);

        assertThat(refused.exit()).isEqualTo(40);
        assertThat(keysOfEachChoice(refused.json().path("error")))
                .containsExactlyInAnyOrder(List.of("production"), List.of("staging"));
    }

    private static DrillRecorder record(EtcdProcess etcd, ObjectStore store, String name) throws Exception {
        etcd.api().put(name, "x");
        var recorder = new DrillRecorder(
                new ChangeLog(store, ObjectPrefix.ROOT),
                new ObjectEncoding(Compression.GZIP, Optional.empty()),
                Optional.empty(),
                etcd.clientUrl(),
                ConnectionOptions.DEFAULTS);
        recorder.takeBase(() -> backUp(etcd, store.location(), name, "--compress"));
        recorder.awaitSecond();
        return recorder;
    }

    private static List<List<String>> keysOfEachChoice(JsonNode error) throws Exception {
        var keys = new ArrayList<List<String>>();
        Matcher choice = Pattern.compile("(--from .*?) \\(revision")
                .matcher(error.path("next").asText().replace("'", ""));
        while (choice.find()) {
            keys.add(
                    ChosenSnapshot.of((Object[]) choice.group(1).split(" ", -1)).keys());
        }
        return keys;
    }

    private static List<String> decisions(String url) {
        return CommandLineRun.inJson("prune", url, "--keep-last=1", "--min-age=0", "--dry-run")
                .orFail()
                .json()
                .findValuesAsText("decision");
    }

    private String signingKey(String name) {
        Path key = directory.resolve(name + ".key");
        CommandLineRun.of(
                        "key", "generate", "--signing", "--private", key, "--public", directory.resolve(name + ".pub"))
                .orFail();
        return "--sign-key=" + key;
    }

    private static CommandLineRun backUp(EtcdProcess etcd, String url, String name, String option) {
        return CommandLineRun.of("backup", "--endpoints", etcd.clientUrl(), "--to", url, "--name", name, option)
                .orFail();
    }
}
