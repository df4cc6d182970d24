package dev.rekindle.cli.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.drill.DrillRecorder;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.MemberPlan;
import dev.rekindle.testing.Seed;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Backups and directories that look as if they belong together, and do not. */
@Slow
class SalvageRefusalsIT {
    @TempDir
    private Path scratch;

    @ParameterizedTest
    @EnumSource
    void passesOverABackupOfAnotherCluster(EtcdVersion version) throws IOException {
        Scene scene = Scene.of(version);
        Scene other = Scene.restored(version);
        Path data = scene.copyWithoutDatabase(scratch);

        for (Path backup : List.of(other.store(), other.snapshot())) {
            SalvageRun result = SalvageRun.of(scratch, data, "--from", backup);

            result.assertIs("exact", "empty").assertHas(scene.truth());
            assertThat(result.notes()).containsAnyOf("is of cluster", "of another etcd");
        }
        SalvageRun nothing = SalvageRun.of(scratch, other.copyWithoutDatabase(scratch), "--from", scene.store());
        assertThat(nothing.run().exit()).isEqualTo(20);
        assertThat(nothing.json().at("/error/reason").asText()).isEqualTo("NothingToSalvage");
        assertThat(SalvageRun.of(scratch, data, other.copy(scratch)).run().exit())
                .isEqualTo(40);
    }

    /** A restore with the old name, URL and token keeps all IDs, and starts the index and the term again. */
    @ParameterizedTest
    @EnumSource
    void passesOverABackupFromBeforeARestore(EtcdVersion version) throws IOException {
        Path store = scratch.resolve("store");
        try (MemberPlan plan = MemberPlan.loopback("m1")) {
            long cluster;
            Path source;
            Path later;
            try (EtcdProcess old = DataDirs.etcd(version).plan(plan).start()) {
                var clients = new Clients(old);
                cluster = old.api().maintenance().status().clusterId();
                clients.putMany("/old/", 5);
                source = clients.snapshot(scratch.resolve("source.db"));
                clients.put("/undone", "");
                IntStream.range(0, 20).forEach(_ -> clients.put("/heartbeat", ""));
                later = clients.snapshot(scratch.resolve("later.db"));
                clients.backUp(store);
            }
            Path restored = DataDirs.restore(version, source, plan, scratch.resolve("restored"));
            try (EtcdProcess etcd =
                    DataDirs.etcd(version).plan(plan).dataDir(restored).start()) {
                var clients = new Clients(etcd);
                assertThat(etcd.api().maintenance().status().clusterId()).isEqualTo(cluster);
                clients.putMany("/new/", 2);
                IntStream.range(0, 40).forEach(_ -> clients.put("/heartbeat", ""));
                History history = clients.history();
                Contents truth = Contents.of(clients.snapshot(scratch.resolve("truth.db")));
                Path data = DataDirs.copy(restored, scratch.resolve("data"));
                Path lost = DataDirs.withoutDatabase(restored, scratch.resolve("lost"));

                for (Path backup : List.of(source, later, store)) {
                    SalvageRun result = SalvageRun.of(scratch, data, "--from", backup);

                    result.assertTrueTo(history).assertHas(truth).assertIs("unconfirmed", "database");
                    assertThat(result.notes()).as("%s", result).contains("passed over");
                    SalvageRun.of(scratch, lost, "--from", backup).assertTrueTo(history);
                }
            }
        }
    }

    /** A wiped member starts again with the same IDs, and its clients write much the same. */
    @ParameterizedTest
    @EnumSource
    void passesOverABackupFromBeforeAWipe(EtcdVersion version) throws IOException {
        try (MemberPlan plan = MemberPlan.loopback("m1")) {
            for (String life : List.of("first", "second")) {
                try (EtcdProcess etcd = DataDirs.etcd(version).plan(plan).start()) {
                    var clients = new Clients(etcd);
                    clients.put("/generated", life);
                    clients.putMany("/installed/", 100);
                    clients.snapshot(scratch.resolve(life + ".db"));
                    DataDirs.withoutDatabase(etcd.dataDir(), scratch.resolve(life));
                }
            }
        }

        SalvageRun.of(scratch, scratch.resolve("second"), "--from", scratch.resolve("first.db"))
                .assertHas(Contents.of(scratch.resolve("second.db")))
                .assertIs("exact", "empty");
    }

    /** Until the next backup there is no other base, and only the receipt tells what the restore has changed. */
    @ParameterizedTest
    @EnumSource
    void takesTheBackupThatWasRestored(EtcdVersion version) throws IOException {
        Path store = scratch.resolve("store");
        Path plain;
        try (EtcdProcess old = DataDirs.etcd(version).start()) {
            var clients = new Clients(old);
            clients.putMany("/a/", 60);
            clients.backUp(store);
            clients.put("/later", "");
            plain = clients.snapshot(scratch.resolve("plain.db"));
        }
        for (Path source : List.of(store, plain)) {
            Path restored = Files.createTempDirectory(scratch, "restored");
            try (MemberPlan plan = MemberPlan.loopback("m1")) {
                SalvageRun.readOnly(
                                List.of("restore", "--from", source, "--data-dir=" + restored, "--name=m1"),
                                List.of("--initial-cluster", plan.initialCluster()),
                                List.of("--initial-advertise-peer-urls", plan.peerUrl()),
                                source.equals(store) ? List.of("--bump-revision=1000", "--mark-compacted") : List.of())
                        .orFail();
                try (EtcdProcess etcd =
                        DataDirs.etcd(version).plan(plan).dataDir(restored).start()) {
                    var clients = new Clients(etcd);
                    clients.putMany("/a/", 5);
                    etcd.api().deletePrefix("/a/1");
                    Contents truth =
                            Contents.of(clients.snapshot(restored.resolveSibling(restored.getFileName() + ".db")));
                    Path data = DataDirs.withoutDatabase(restored, Files.createTempDirectory(scratch, "data"));

                    SalvageRun.of(scratch, data, "--from", source)
                            .assertHas(truth)
                            .assertIs("exact", "restored");
                    assertThat(SalvageRun.of(scratch, data, "--from", source.equals(store) ? plain : store)
                                    .run()
                                    .exit())
                            .isEqualTo(20);
                }
            }
        }
    }

    /** No row of such a backup comes from the WAL. */
    @ParameterizedTest
    @MethodSource("restores")
    void takesABackupFromRightAfterARestore(EtcdVersion version, String tool) throws IOException {
        Path source;
        try (EtcdProcess old = DataDirs.etcd(version).start()) {
            var clients = new Clients(old);
            new RandomLoad(clients, Seed.of(4)).run(60);
            source = clients.snapshot(scratch.resolve("source.db"));
        }
        Path restored = scratch.resolve("restored");
        try (MemberPlan plan = MemberPlan.loopback("m1")) {
            if (tool.equals("etcdutl")) {
                DataDirs.restore(version, source, plan, restored);
            } else {
                SalvageRun.readOnly(
                                List.of("snapshot", "restore", source, "--data-dir=" + restored, "--name=m1"),
                                List.of("--initial-cluster", plan.initialCluster(), "--bump-revision=1000"),
                                List.of("--initial-advertise-peer-urls", plan.peerUrl(), "--mark-compacted"))
                        .orFail();
            }
            try (EtcdProcess etcd =
                    DataDirs.etcd(version).plan(plan).dataDir(restored).start()) {
                var clients = new Clients(etcd);
                clients.backUp(scratch.resolve("store"));
                clients.putMany("/after/", 5);
                etcd.api().deletePrefix("/a/");
                Contents truth = Contents.of(clients.snapshot(scratch.resolve("truth.db")));
                Path data = DataDirs.withoutDatabase(restored, scratch.resolve("data"));

                SalvageRun result = SalvageRun.of(scratch, data, "--from", scratch.resolve("store"));

                result.assertIs("exact", "backup").assertHas(truth);
                assertThat(SalvageRun.of(scratch, data).label()).isEqualTo("nothing");
            }
        }
    }

    static Stream<Arguments> restores() {
        return Stream.of(EtcdVersion.values())
                .flatMap(version -> Stream.of("etcdutl", "rekindle").map(tool -> Arguments.of(version, tool)));
    }

    /** Such a snapshot has more rows than its consistent index says. */
    @ParameterizedTest
    @EnumSource
    void passesOverASnapshotBuiltFromTheChangeLog(EtcdVersion version) throws Exception {
        Path store = Files.createDirectory(scratch.resolve("store"));
        try (EtcdProcess etcd = DataDirs.etcd(version).start();
                ObjectStore objects = StoreUrl.parse(store.toUri().toString()).openDirectory(Map.of());
                var recorder = new DrillRecorder(
                        new ChangeLog(objects, ObjectPrefix.ROOT),
                        ObjectEncoding.PLAIN,
                        Optional.empty(),
                        etcd.clientUrl(),
                        ConnectionOptions.DEFAULTS)) {
            var clients = new Clients(etcd);
            IntStream.range(0, 10).forEach(_ -> clients.put("/heartbeat", ""));
            recorder.takeBase(() -> CommandLineRun.of("backup", "--endpoints", etcd.clientUrl(), "--to", store.toUri())
                    .orFail());
            IntStream.range(0, 3).forEach(_ -> clients.put("/heartbeat", ""));
            recorder.awaitMark(Instant.now());
            Path built = scratch.resolve("built.db");
            CommandLineRun.of("snapshot", "build", store, built).orFail();
            clients.putMany("/after/", 3);
            Contents truth = Contents.of(clients.snapshot(scratch.resolve("truth.db")));
            Path data = DataDirs.withoutDatabase(etcd.dataDir(), scratch.resolve("data"));

            SalvageRun result = SalvageRun.of(scratch, data, "--from", built);

            result.assertHas(truth).assertIs("exact", "empty");
            assertThat(result.json().path("notes")).isNotEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void passesOverItsOwnResultEvenWithoutTheManifest(EtcdVersion version) throws IOException {
        Scene scene = Scene.restored(version);
        Path data = scene.copy(scratch);
        Path exact = SalvageRun.of(
                        scratch, data, "--from", scene.store(), "--at-revision", scene.revisionOf(Scene.MIDDLE))
                .assertIs("exact", "backup")
                .file();
        Path unconfirmed = SalvageRun.of(scratch, Damage.VALUE_CHANGED.copyOf(scene, scratch))
                .assertIs("unconfirmed", "database")
                .file();

        for (Path file : List.of(exact, unconfirmed)) {
            for (Path backup : List.of(
                    file,
                    Files.copy(file, Files.createTempDirectory(scratch, "bare").resolve("db")))) {
                SalvageRun result = SalvageRun.of(scratch, data, "--from", backup);

                result.assertIs("unconfirmed", "database").assertHas(scene.truth());
                assertThat(result.json().path("notes")).isNotEmpty();
            }
        }
    }

    /** A copied db has no SHA-256, and may have any damage. */
    @Test
    void doesNotTakeACopiedDatabaseForABackup() throws IOException {
        Scene scene = Scene.restored(EtcdVersion.V3_6);
        Path copied = DataDirs.database(Damage.VALUE_CHANGED.copyOf(scene, scratch));

        SalvageRun result = SalvageRun.of(scratch, scene.copyWithoutDatabase(scratch), "--from", copied);

        assertThat(result.exactRevision()).as("%s", result).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void refusesARunningEtcdAndAnExistingFile(EtcdVersion version) throws IOException {
        Path file = scratch.resolve("salvaged.db");
        try (EtcdProcess etcd = DataDirs.etcd(version).start()) {
            etcd.api().put("/key", "");

            CommandLineRun salvage = CommandLineRun.inJson("salvage", etcd.dataDir(), "--to", file);
            CommandLineRun diagnose = CommandLineRun.inJson("diagnose", etcd.dataDir());

            assertThat(List.of(salvage, diagnose)).allSatisfy(run -> {
                assertThat(run.exit()).isEqualTo(30);
                assertThat(run.json().has("error")).isTrue();
            });
            assertThat(scratch).isEmptyDirectory();

            etcd.kill();
            Files.writeString(file, "mine");
            assertThat(SalvageRun.readOnly("salvage", etcd.dataDir(), "--to", file)
                            .exit())
                    .isEqualTo(30);
            assertThat(scratch.toFile().list()).containsExactly("salvaged.db");
        }
    }
}
