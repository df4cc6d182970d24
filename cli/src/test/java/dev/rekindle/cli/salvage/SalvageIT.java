package dev.rekindle.cli.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdBuilder;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Seed;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** One member with a login and a random load. Its db is lost, and its WAL is whole. */
class SalvageIT {
    @TempDir
    private Path scratch;

    @Test
    @Core
    void rollsABackupForwardToWhatEtcdHad() throws IOException {
        rollForwardAndStart(EtcdVersion.V3_6);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "V3_6")
    void rollsForwardOnOtherVersions(EtcdVersion version) throws IOException {
        rollForwardAndStart(version);
    }

    private void rollForwardAndStart(EtcdVersion version) throws IOException {
        Scene scene = Scene.of(version);

        SalvageRun result = SalvageRun.of(scratch, scene.copyWithoutDatabase(scratch), "--from", scene.store());

        result.assertIs("exact", "backup").assertHas(scene.truth()).assertTrueTo(scene.history());
        assertThat(result.json().at("/base/revision").asLong()).isLessThan(scene.revisionOf(Scene.MIDDLE));
        CommandLineRun.of("snapshot", "verify", result.file()).orFail();
        Path restored = DataDirs.restore(version, result.file(), scene.plan(), scratch.resolve("restored"));
        try (EtcdProcess etcd =
                DataDirs.etcd(version).plan(scene.plan()).dataDir(restored).start()) {
            Clients clients = scene.clientsOf(etcd);
            // The WAL of 3.4 has passwords instead of hashes.
            scene.passwords().forEach((user, password) -> {
                assertThat(clients.canLogIn(user, password)).as(user).isTrue();
                assertThat(clients.canLogIn(user, password + "x")).as(user).isFalse();
            });
            assertThat(clients.keys()).isEqualTo(scene.truth().keys());
            assertThat(clients.hashKv()).isEqualTo(scene.hash());
            assertThat(clients.put("/after", "")).isEqualTo(scene.truth().revision() + 1);
        }
    }

    @ParameterizedTest
    @EnumSource
    void startsFromAPlainSnapshotOrFromNothing(EtcdVersion version) throws IOException {
        Scene scene = Scene.of(version);
        Path data = scene.copyWithoutDatabase(scratch);

        SalvageRun.of(scratch, data, "--from", scene.snapshot())
                .assertIs("exact", "backup")
                .assertHas(scene.truth());
        SalvageRun.of(scratch, data).assertIs("exact", "empty").assertHas(scene.truth());
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void neverCallsTheMembersOwnDatabaseExact(EtcdVersion version) throws IOException {
        Scene scene = Scene.restored(version);
        Path data = scene.copy(scratch);
        Files.copy(
                DataDirs.database(scene.bursts().getFirst()),
                DataDirs.database(data),
                StandardCopyOption.REPLACE_EXISTING);

        SalvageRun.of(scratch, data).assertIs("unconfirmed", "database").assertHas(scene.truth());
        SalvageRun.of(scratch, data, "--from", scene.store())
                .assertIs("exact", "backup")
                .assertHas(scene.truth());
    }

    /** A backup can fall anywhere: under an alarm, after a refused request, or while the login is off. */
    @ParameterizedTest
    @MethodSource("loads")
    @Slow
    void givesTheSameResultFromAnyBackup(EtcdVersion version, int seed) throws IOException {
        List<SalvageRun> results = salvageFromManyBackups(version, seed, false);
        for (SalvageRun result : results) {
            result.run().orFail();
            // A backup of 3.4 may have more entries than its index says, and then gives way to the empty db.
            if (version.atLeast(EtcdVersion.V3_5)) {
                result.assertIs("exact", "backup");
            }
        }
        assertThat(results).anyMatch(result -> result.base().equals("backup"));
    }

    @ParameterizedTest
    @MethodSource("loads")
    @Slow
    void claimsNothingWrongAfterDisputedRequests(EtcdVersion version, int seed) throws IOException {
        assertThat(salvageFromManyBackups(version, seed, true)).allMatch(SalvageRun::exists);
    }

    static Stream<Arguments> loads() {
        return IntStream.range(0, Integer.getInteger("salvage.loads", 2))
                .boxed()
                .flatMap(seed -> Stream.of(EtcdVersion.values()).map(version -> Arguments.of(version, seed)));
    }

    private List<SalvageRun> salvageFromManyBackups(EtcdVersion version, int seed, boolean disputed)
            throws IOException {
        EtcdBuilder builder = DataDirs.etcd(version);
        if (seed % 2 == 1) {
            Path key = Files.writeString(scratch.resolve("token.key"), "signs the tokens");
            builder.flags("--auth-token=jwt,sign-method=HS256,ttl=1h,priv-key=" + key);
        }
        try (EtcdProcess etcd = builder.start()) {
            var clients = new Clients(etcd);
            long ownSeed = Seed.of(100L * seed + version.minor().hashCode() + (disputed ? 50 : 0));
            var random = new Random(ownSeed);
            var backups = new ArrayList<Path>();
            RandomLoad load = new RandomLoad(clients, ownSeed).afterEachRequest(() -> {
                if (random.nextInt(40) == 0) {
                    backups.add(snapshot(clients));
                }
            });
            clients.put(Scene.EARLY, "early");
            backups.add(snapshot(clients));
            (disputed ? load.withDisputedRequests() : load).run(100);
            clients.enableLogin();
            load.run(400);
            History history = clients.history();
            Contents truth = Contents.of(snapshot(clients));
            Path data = DataDirs.withoutDatabase(etcd.dataDir(), scratch.resolve("data"));

            var results = new ArrayList<SalvageRun>();
            for (Path backup : backups) {
                SalvageRun result =
                        SalvageRun.of(scratch, data, "--from", backup).assertTrueTo(history);
                results.add(result.label().equals("exact") ? result.assertHas(truth) : result);
            }
            return results;
        }
    }

    private Path snapshot(Clients clients) {
        try {
            return clients.snapshot(Files.createTempFile(scratch, "backup", ".db"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void stopsAtAnyRevisionDespiteALaterCompaction() throws IOException {
        Scene scene = Scene.of(EtcdVersion.V3_6);
        Path data = scene.copyWithoutDatabase(scratch);
        long backup = Contents.of(scene.snapshot()).revision();
        long middle = scene.revisionOf(Scene.MIDDLE);
        assertThat(scene.truth().compacted()).isGreaterThan(middle);

        for (long revision : List.of(
                2L, backup - 1, backup, backup + 1, middle, scene.truth().revision())) {
            SalvageRun result = SalvageRun.of(scratch, data, "--from", scene.store(), "--at-revision", revision);

            result.assertIs("exact", revision < backup ? "empty" : "backup").assertTrueTo(scene.history());
            assertThat(result.run().orFail().json().path("revision").asLong()).isEqualTo(revision);
        }
        SalvageRun beyond =
                SalvageRun.of(scratch, data, "--at-revision", scene.truth().revision() + 1);
        assertThat(beyond.run().exit()).as("%s", beyond).isNotZero();
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void takesBackADeletionThatTheListShows(EtcdVersion version) throws IOException {
        try (EtcdProcess etcd = DataDirs.etcd(version).start()) {
            var clients = new Clients(etcd);
            clients.putMany("/kept/", 5);
            Map<String, History.Row> before = clients.keys();
            etcd.api().deletePrefix("/kept/");
            etcd.api().compact(clients.put("/later", ""));
            etcd.kill();

            JsonNode last = SalvageRun.readOnly("-o", "json", "salvage", etcd.dataDir(), "--list", "--prefix", "/kept/")
                    .orFail()
                    .json()
                    .at("/changes/9");
            assertThat(last.path("operation").asText()).isEqualTo("delete");
            SalvageRun result = SalvageRun.of(
                    scratch,
                    etcd.dataDir(),
                    "--at-revision",
                    last.path("revision").asLong() - 1);

            assertThat(result.assertIs("exact", "empty").contents().keys()).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @EnumSource
    void listsTheChangesThatAWatchReported(EtcdVersion version) throws IOException {
        Scene scene = Scene.of(version);
        Path data = scene.copyWithoutDatabase(scratch);

        JsonNode listed = SalvageRun.readOnly("-o", "json", "salvage", data, "--list", "--prefix", "/a/")
                .orFail()
                .json();

        assertThat(listed.path("changes"))
                .map(change -> change.path("revision").asLong() + " "
                        + change.path("operation").asText() + " "
                        + change.path("key").asText())
                .containsExactlyElementsOf(scene.history().rows().stream()
                        .filter(row -> row.key().startsWith("/a/"))
                        .map(row -> row.revision() + (row.isDeletion() ? " delete " : " put ") + row.key())
                        .toList());
        assertThat(SalvageRun.readOnly("salvage", data, "--list", "--from", scene.store())
                        .orFail()
                        .out())
                .contains(Scene.MIDDLE, Scene.LATE);
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void readsAWalInAnotherDirectory(EtcdVersion version) throws IOException {
        Path wal = scratch.resolve("wal");
        try (EtcdProcess etcd = DataDirs.etcd(version).flags("--wal-dir=" + wal).start()) {
            var clients = new Clients(etcd);
            new RandomLoad(clients, Seed.of(2)).run(120);
            Contents truth = Contents.of(snapshot(clients));
            etcd.kill();

            SalvageRun.diagnose(etcd.dataDir(), "--wal-dir", wal).orFail();
            CommandLineRun without = SalvageRun.diagnose(etcd.dataDir());
            assertThat(SalvageRun.kinds(without)).containsExactly("WalMissing");
            assertThat(without.out()).contains("--wal-dir");

            Files.delete(etcd.database());
            SalvageRun.of(scratch, etcd.dataDir(), "--wal-dir", wal)
                    .assertIs("exact", "empty")
                    .assertHas(truth);
            assertThat(SalvageRun.diagnose(etcd.dataDir(), "--wal-dir", wal)
                            .json()
                            .path("next")
                            .asText())
                    .contains("--wal-dir", wal.toString());
        }
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void carvesOnlyOnRequestAndCallsItPartial(EtcdVersion version) throws IOException {
        Scene scene = Scene.restored(version);
        Path data = Damage.BOTH_METAS_ZEROED.copyOf(scene, scratch);

        CommandLineRun refused = SalvageRun.of(scratch, data).run();
        SalvageRun carved = SalvageRun.of(scratch, data, "--carve").assertIs("partial", "carved");

        assertThat(refused.exit()).isEqualTo(20);
        assertThat(refused.json().at("/error/reason").asText()).isEqualTo("NothingToSalvage");
        assertThat(refused.out()).contains("--carve");
        assertThat(carved.exactRevision()).isZero();
        // All leaves are intact, so only revived keys may be wrong.
        Map<String, History.Row> keys = carved.contents().keys();
        assertThat(Contents.firstNotIn(scene.truth().keys().values(), keys.values()))
                .isEmpty();
        Path restored = DataDirs.restore(version, carved.file(), scene.plan(), scratch.resolve("restored"));
        try (EtcdProcess etcd = scene.etcdOn(restored).start()) {
            Clients clients = scene.clientsOf(etcd);
            clients.setLogin(carved.contents().auth().contains("enabled true"));
            assertThat(clients.keys()).isEqualTo(keys);
        }
        SalvageRun.of(scratch, data, "--carve", "--from", scene.store()).assertIs("exact", "backup");
    }

    @Test
    @Slow
    void readsAnEncryptedAndSignedBackup() throws IOException {
        for (String name : List.of("a", "b", "sign", "other")) {
            String signing = "--signing=" + (name.length() > 1);
            CommandLineRun.of("key", "generate", signing, "--private", key(name), "--public", key(name + ".pub"))
                    .orFail();
        }
        Path store = scratch.resolve("store");
        try (EtcdProcess etcd = DataDirs.etcd(EtcdVersion.V3_6).start()) {
            var clients = new Clients(etcd);
            clients.putMany("/before/", 5);
            clients.backUp(
                    store,
                    "--compress",
                    "--recipient=" + key("a.pub"),
                    "--recipient=" + key("b.pub"),
                    "--sign-key=" + key("sign"));
            clients.putMany("/after/", 5);
            Contents truth = Contents.of(snapshot(clients));
            Path data = DataDirs.withoutDatabase(etcd.dataDir(), scratch.resolve("data"));
            List<Object> locked = List.of(data, "--from", store);

            SalvageRun.of(scratch, locked, "--decrypt-key", key("b"), "--verify-key", key("sign.pub"))
                    .assertIs("exact", "backup")
                    .assertHas(truth);
            SalvageRun foreign =
                    SalvageRun.of(scratch, locked, "--decrypt-key", key("b"), "--verify-key", key("other.pub"));
            assertThat(foreign.base()).as("%s", foreign).isNotEqualTo("backup");
            assertThat(foreign.run().out()).contains("sign");
            assertThat(SalvageRun.of(scratch, locked).run().out()).contains("--decrypt-key");
            assertThat(SalvageRun.diagnose(locked, "--decrypt-key", key("b"))
                            .json()
                            .path("next")
                            .asText())
                    .contains("--decrypt-key");
        }
    }

    private Path key(String name) {
        return scratch.resolve(name);
    }
}
