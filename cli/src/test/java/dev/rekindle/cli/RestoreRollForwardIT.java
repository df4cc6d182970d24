package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.EtcdKeyValue;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code rekindle restore} over the data of a real etcd, which then has to serve the result. */
class RestoreRollForwardIT {
    @TempDir
    Path directory;

    private EtcdProcess etcd;
    private Path store;

    @BeforeEach
    void start() throws IOException {
        store = Files.createDirectory(directory.resolve("store"));
        etcd = EtcdProcess.of(EtcdVersion.V3_6)
                .dataDir(directory.resolve("data"))
                .flags("--wal-dir", directory.resolve("wal").toString())
                .start();
        etcd.api().put("/keys/before", "x");
    }

    @AfterEach
    void stop() {
        etcd.close();
    }

    @Core
    @Test
    void namesNewerWritesAndKeepsThem() throws IOException {
        backUp();
        etcd.api().put("/keys/after", "x");
        etcd.api().put("/keys/last", "x");
        List<EtcdKeyValue> acknowledged = etcd.api().list("/keys/");
        crash();

        assertThat(refusal(restore("--from", store), "TargetNotEmpty"))
                .contains("holds up to 2 newer writes", "--roll-forward");
        JsonNode result = restore("--from", store, "--roll-forward").orFail().json();

        assertThat(result.at("/salvage/label").asText()).isEqualTo("exact");
        assertThat(Path.of(result.path("archived").asText())).isDirectory();
        assertThat(etcd.restart().api().list("/keys/")).isEqualTo(acknowledged);
    }

    @Test
    void warnsOnlyOfNewerWritesOfTheSameEtcd() throws IOException {
        Path old = backUp();
        etcd.api().put("/keys/after", "x");
        Path newest = backUp("--name", "newest");
        etcd.stop();

        assertThat(refusal(restore("--from", newest), "TargetNotEmpty")).doesNotContain("newer");
        assertThat(refusal(restore("--from", old), "TargetNotEmpty")).contains("holds up to 1 newer write.");
        zero(etcd.database());
        assertThat(refusal(restore("--from", newest), "TargetNotEmpty")).doesNotContain("newer");
        Path manifest = Path.of(old.toString().replace(".db", ".manifest.json"));
        Files.writeString(manifest, Files.readString(manifest).replace("\"consistentIndex\"", "\"unknown\""));
        Object[] archive = {"--from", old, "--existing-data", "archive", "--initial-cluster-token", "another"};
        assertThat(restore(archive).orFail().json().path("warnings").toString())
                .contains("holds up to 1 newer write.", "--roll-forward");

        etcd.restart().api().put("/keys/of-another-cluster", "x");
        etcd.stop();
        assertThat(restore(archive).orFail().err()).doesNotContain("newer");
    }

    @Test
    void keepsALoginAndReadsEncryptedSignedBackupsAfterAnEarlierRestore() throws IOException {
        Path key = directory.resolve("key");
        Path sign = directory.resolve("sign");
        Path escrow = directory.resolve("escrow");
        for (Path each : List.of(key, escrow)) {
            CommandLineRun.of("key", "generate", "--private", each, "--public", each + ".pub")
                    .orFail();
        }
        CommandLineRun.of("key", "generate", "--signing", "--private", sign, "--public", sign + ".pub")
                .orFail();
        Object[] rollForward = {"--roll-forward", "--from", store, "--decrypt-key", key, "--verify-key", sign + ".pub"};
        for (String round : List.of("first", "second")) {
            etcd.api().put("/keys/before-" + round, "x");
            backUp("--name", round, "--recipient", key + ".pub", "--recipient", escrow + ".pub", "--sign-key", sign);
            etcd.api().put("/keys/after-" + round, "x");
            if (round.equals("second")) {
                // The fixture's own client must get no token, which a restart would void.
                try (EtcdApi root = EtcdApi.of(etcd.clientUrl())) {
                    root.auth().enable("secret-of-root");
                    root.put("/keys/with-login", "x");
                }
            }
            crash();

            assertThat(restore("--roll-forward", "--from", store).exit()).isEqualTo(40);
            CommandLineRun run = restore(rollForward).orFail();

            assertThat(run.err()).contains("verifying").doesNotContain("secret-of-root");
            etcd.restart();
        }

        assertThat(etcd.etcdctl().run("get", "/keys/before").exit()).isNotZero();
        etcd.api().auth().login("root", "secret-of-root");
        assertThat(etcd.api().list("/keys/")).hasSize(6);
    }

    @Test
    void stopsBeforeAMistakeWithoutABackup() throws IOException {
        long deletion = etcd.api().deletePrefix("/keys/");
        etcd.api().compact(deletion);
        assertThat(restore("--roll-forward").json().at("/error/reason").asText())
                .isEqualTo("TargetInUse");
        etcd.stop();

        restore("--roll-forward", "--at-revision", deletion - 1).orFail();

        assertThat(etcd.restart().api().list("/keys/")).hasSize(1);
    }

    @Test
    void restoresAResultInDoubtOnlyWithItsOwnFlag() throws IOException {
        etcd.stop();
        restore("--roll-forward").orFail();
        // After a restore and without a backup, the only base is the db, which has no checksums.
        etcd.restart().api().put("/keys/after", "x");
        etcd.stop();
        byte[] database = Files.readAllBytes(etcd.database());

        CommandLineRun refused = restore("--roll-forward");

        assertThat(refused.err() + refused.out()).contains("has no checksums");
        assertThat(etcd.database()).hasBinaryContent(database);
        CommandLineRun allowed = follow(refusal(refused, "RollForwardUnconfirmed"));
        assertThat(allowed.json().at("/salvage/label").asText()).isEqualTo("unconfirmed");
        assertThat(allowed.json().path("warnings").toString()).contains("has no checksums");
        assertThat(etcd.restart().api().list("/keys/")).hasSize(2);
    }

    @Test
    void refusesIfABackupReachesFurther() throws IOException {
        etcd.stop();
        Path wal;
        try (Stream<Path> files = Files.list(directory.resolve("wal"))) {
            wal = files.filter(file -> file.toString().endsWith(".wal"))
                    .findFirst()
                    .orElseThrow();
        }
        Path earlier = Files.copy(wal, directory.resolve("earlier"));
        etcd.restart().api().put("/keys/after", "x");
        Path backup = backUp();
        crash();
        Files.delete(wal);
        Files.move(earlier, wal);

        for (Path from : List.of(store, backup)) {
            CommandLineRun refused = restore("--roll-forward", "--allow-unconfirmed", "--from", from);

            assertThat(refusal(refused, "NewerSourceExists")).endsWith("--at-revision 2");
            assertThat(refused.json().at("/error/message").asText())
                    .contains("a backup reaches revision 3", String.valueOf(backup.getFileName()));
        }
    }

    @Test
    void leavesSeveralMembersToSalvageAndRejectsTimes() throws IOException {
        backUp();
        crash();
        String members = "a=http://127.0.0.1:1,b=http://127.0.0.1:2";

        CommandLineRun several = CommandLineRun.inJson(
                "restore",
                "--roll-forward",
                "--from",
                store,
                "--data-dir",
                etcd.dataDir(),
                "--name",
                "a",
                "--initial-cluster",
                members,
                "--initial-advertise-peer-urls",
                "http://127.0.0.1:1");

        assertThat(several.exit()).isEqualTo(40);
        assertThat(several.json().at("/error/next").asText())
                .contains(
                        "rekindle salvage " + etcd.dataDir() + " --from",
                        "rekindle restore --from salvaged.db",
                        members);
        for (String flag : List.of("--at=end", "--before=5m ago", "--at-revision=0", "--existing-data=refuse")) {
            assertThat(restore("--roll-forward", "--from", store, flag).exit())
                    .as(flag)
                    .isEqualTo(40);
        }
        assertThat(restore("--allow-unconfirmed", "--from", store).exit()).isEqualTo(40);
        assertThat(etcd.dataDir().resolve(".rekindle")).doesNotExist();
    }

    private Path backUp(Object... flags) {
        return store.resolve(run(List.of("backup", "--endpoints", etcd.clientUrl(), "--to", store.toUri()), flags)
                .orFail()
                .json()
                .path("object")
                .asText()
                .replaceFirst(".*/", ""));
    }

    private void crash() throws IOException {
        etcd.kill();
        zero(etcd.database());
    }

    static void zero(Path file) throws IOException {
        Files.write(file, new byte[Math.toIntExact(Files.size(file))]);
    }

    private CommandLineRun restore(Object... flags) {
        String name = etcd.plan().name();
        Object peer = etcd.plan().peerUrl();
        return run(
                List.of(
                        "restore",
                        "--data-dir=" + etcd.dataDir(),
                        "--wal-dir=" + directory.resolve("wal"),
                        "--name=" + name,
                        "--initial-cluster=" + name + "=" + peer,
                        "--initial-advertise-peer-urls=" + peer),
                flags);
    }

    private static CommandLineRun run(List<Object> command, Object... flags) {
        return CommandLineRun.inJson(
                Stream.concat(command.stream(), Arrays.stream(flags)).toArray());
    }

    /** Returns the advice. */
    static String refusal(CommandLineRun run, String reason) {
        assertThat(run.json().at("/error/reason").asText()).as(run.toString()).isEqualTo(reason);
        assertThat(run.exit()).isEqualTo(30);
        return run.json().at("/error/next").asText();
    }

    private static CommandLineRun follow(String advice) {
        return CommandLineRun.inJson(words(advice)).orFail();
    }

    /** Returns the arguments of the command with which a text ends. */
    static Object[] words(String advice) {
        return advice.replaceFirst("(?s).*(^|: )rekindle ", "").replace("'", "").split(" ", -1);
    }
}
