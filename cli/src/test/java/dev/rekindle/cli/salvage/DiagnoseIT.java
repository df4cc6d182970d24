package dev.rekindle.cli.salvage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What diagnose says about a directory, beside what etcd and salvage do with it. */
class DiagnoseIT {
    @TempDir
    private Path scratch;

    @Test
    @Core
    void printsACommandThatSavesEveryWrite() throws IOException {
        Scene scene = Scene.of(EtcdVersion.V3_6);
        Path data = Damage.ROOT_HOLDS_KEYS.copyOf(scene, Files.createDirectory(scratch.resolve("it's $HOME")));

        CommandLineRun diagnosis = SalvageRun.diagnose(data, "--from", scene.store());
        CommandLineRun text = SalvageRun.readOnly("diagnose", data, "--from", scene.store());

        assertThat(SalvageRun.kinds(diagnosis)).containsExactly("DatabaseDamaged");
        assertThat(text.exit()).isEqualTo(20);
        assertThat(text.out()).contains(diagnosis.json().path("next").asText(), "restart");
        runNext(diagnosis).assertIs("exact", "backup").assertHas(scene.truth());
    }

    @ParameterizedTest
    @EnumSource
    void knowsEachDamage(Damage damage) throws IOException {
        diagnoseAndSalvage(EtcdVersion.V3_6, damage);
    }

    @ParameterizedTest
    @MethodSource("otherVersions")
    @Slow
    void knowsEachDamageOnOtherVersions(EtcdVersion version, Damage damage) throws IOException {
        diagnoseAndSalvage(version, damage);
    }

    static Stream<Arguments> otherVersions() {
        return Stream.of(EtcdVersion.V3_4, EtcdVersion.V3_5, EtcdVersion.V3_7)
                .flatMap(version -> Stream.of(Damage.values()).map(damage -> Arguments.of(version, damage)));
    }

    private void diagnoseAndSalvage(EtcdVersion version, Damage damage) throws IOException {
        Scene scene = Scene.of(version);
        Path data = damage.copyOf(scene, scratch);

        CommandLineRun diagnosis = SalvageRun.diagnose(data, "--from", scene.store());
        SalvageRun result = SalvageRun.of(scratch, data, "--from", scene.store());

        // etcd 3.7 does not read its .snap files.
        boolean unused = damage == Damage.SNAP_FILES_GONE && version.atLeast(EtcdVersion.V3_7);
        assertThat(String.join(" ", SalvageRun.kinds(diagnosis)))
                .as("%s", diagnosis)
                .isEqualTo(unused ? "" : damage.finding);
        assertThat(diagnosis.exit()).isEqualTo(damage.isHarmless() ? 0 : 20);
        result.assertIs(damage.base.equals("backup") ? "exact" : "unconfirmed", damage.base)
                .assertHas(scene.truth(), damage.leavesEndOfWal())
                .assertTrueTo(scene.history());
        if (damage.isHarmless()) {
            try (EtcdProcess etcd = scene.etcdOn(data).start()) {
                Clients clients = scene.clientsOf(etcd);
                assertThat(clients.keys()).isEqualTo(scene.truth().keys());
                assertThat(clients.put("/after", "")).isEqualTo(scene.truth().revision() + 1);
            }
        } else {
            for (String field : List.of("label", "revision", "exactRevision", "complete")) {
                assertThat(diagnosis.json().path("salvage").path(field))
                        .as("%s of %s", field, diagnosis)
                        .isEqualTo(result.json().path(field));
            }
            runNext(diagnosis).assertHas(scene.truth(), damage.leavesEndOfWal());
        }
    }

    /** Most users have no backup. This WAL has the whole history, which shows even a changed value. */
    @ParameterizedTest
    @EnumSource
    void needsNoBackup(Damage damage) throws IOException {
        Scene scene = Scene.of(EtcdVersion.V3_6);
        Path data = damage.copyOf(scene, scratch);

        CommandLineRun diagnosis = SalvageRun.diagnose(data);

        assertThat(String.join(" ", SalvageRun.kinds(diagnosis)))
                .as("%s", diagnosis)
                .isEqualTo(damage.finding);
        boolean wholeWal = damage.isHarmless() || damage.finding.startsWith("Database");
        SalvageRun.of(scratch, data)
                .assertIs(wholeWal ? "exact" : "unconfirmed", wholeWal ? "empty" : "database")
                .assertHas(scene.truth(), damage.leavesEndOfWal());
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void leadsOutOfAFullQuota(EtcdVersion version) throws IOException {
        String quota = "--quota-backend-bytes=" + (1 << 20);
        try (EtcdProcess etcd = DataDirs.etcd(version).flags(quota).start()) {
            var clients = new Clients(etcd);
            clients.putMany("/small/", 3);
            Map<String, Object> large = Clients.putOf("/large", "x".repeat(50_000));
            while (clients.send(0, Clients.ROOT, "/kv/put", large).ok()) {
                clients.flush();
            }
            Await.until(
                    "the alarm",
                    Duration.ofMinutes(1),
                    () -> !etcd.api().maintenance().alarms().isEmpty());
            assertThat(clients.send(0, Clients.ROOT, "/kv/put", Clients.putOf("/refused", ""))
                            .ok())
                    .isFalse();
            etcd.api().delete("/small/0");
            Map<String, History.Row> keys = clients.keys();
            etcd.kill();

            CommandLineRun diagnosis = SalvageRun.diagnose(etcd.dataDir());

            assertThat(SalvageRun.kinds(diagnosis)).containsExactly("NoSpace");
            assertThat(diagnosis.exit()).isEqualTo(30);
            SalvageRun result = SalvageRun.of(scratch, etcd.dataDir()).assertIs("exact", "empty");
            assertThat(result.contents().keys()).isEqualTo(keys);
            assertThat(Files.size(result.file())).isLessThan(300_000);
            Path restored = DataDirs.restore(version, result.file(), etcd.plan(), scratch.resolve("restored"));
            try (EtcdProcess again = DataDirs.etcd(version)
                    .plan(etcd.plan())
                    .dataDir(restored)
                    .flags(quota)
                    .start()) {
                new Clients(again).root("/kv/put", large);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void reportsTheCorruptAlarm(EtcdVersion version) throws IOException {
        try (EtcdProcess etcd = DataDirs.etcd(version).start()) {
            var clients = new Clients(etcd);
            clients.putMany("/key/", 3);
            Map<String, History.Row> keys = clients.keys();
            clients.alarm("ACTIVATE", "CORRUPT");
            assertThatThrownBy(() -> etcd.api().delete("/key/0")).hasMessageContaining("corrupt");
            etcd.kill();

            CommandLineRun diagnosis = SalvageRun.diagnose(etcd.dataDir());

            assertThat(SalvageRun.kinds(diagnosis)).containsExactly("CorruptAlarm");
            assertThat(diagnosis.exit()).isEqualTo(30);
            assertThat(SalvageRun.of(scratch, etcd.dataDir()).contents().keys()).isEqualTo(keys);
        }
    }

    @Test
    void reportsADatabaseThatIsNewerThanTheTarget() throws IOException {
        Scene scene = Scene.of(EtcdVersion.V3_6);
        Path data = scene.copy(scratch);

        CommandLineRun diagnosis = SalvageRun.diagnose(data, "--target-version", "3.5");

        assertThat(SalvageRun.kinds(diagnosis)).containsExactly("NewerEtcd");
        assertThat(diagnosis.exit()).isEqualTo(30);
        SalvageRun.diagnose(data, "--target-version", "3.6").orFail();
        SalvageRun.diagnose(data, "--target-version", "3.7").orFail();
        try (EtcdProcess older =
                DataDirs.etcd(EtcdVersion.V3_5).plan(scene.plan()).dataDir(data).launch()) {
            assertThat(older.awaitExit(Duration.ofMinutes(1))).isNotZero();
        }
    }

    /** Lets a shell split the next command, and runs it with the result in the scratch directory. */
    private SalvageRun runNext(CommandLineRun diagnosis) throws IOException {
        String script = "rekindle() { printf '%s\\n' \"$@\"; }; "
                + diagnosis.json().path("next").asText();
        var words = new ArrayList<>(Command.of(Path.of("sh"), "-c", script)
                .run()
                .orFail()
                .out()
                .lines()
                .toList());
        assertThat(words).as("%s", diagnosis).startsWith("salvage").contains("--to");
        int to = words.indexOf("--to");
        words.subList(to, to + 2).clear();
        return SalvageRun.of(scratch, words.subList(1, words.size()));
    }
}
