package dev.rekindle.cli.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Seed;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A WAL of three files, of which etcd later purges the first two. */
@Slow
class SalvageLongWalIT {
    @TempDir
    private Path scratch;

    @ParameterizedTest
    @EnumSource
    void readsAcrossFilesAsFarAsTheyReach(EtcdVersion version) throws IOException {
        try (EtcdProcess etcd =
                DataDirs.etcd(version).flags("--max-request-bytes=" + (4 << 20)).start()) {
            var clients = new Clients(etcd);
            var load = new RandomLoad(clients, Seed.of(5));
            var backups = new ArrayList<Path>();
            for (int files = 1; files <= 3; files++) {
                fillTo(files, etcd, clients);
                load.run(60);
                clients.put("/in/" + files, "");
                backups.add(clients.snapshot(scratch.resolve("in" + files + ".db")));
                clients.put("/in/" + files, "");
                load.run(files == 3 ? 220 : 20);
            }
            History history = clients.history();
            Contents truth = Contents.of(clients.snapshot(scratch.resolve("truth.db")));
            etcd.kill();
            Path data = DataDirs.withoutDatabase(etcd.dataDir(), scratch.resolve("data"));

            SalvageRun.diagnose(etcd.dataDir()).orFail();
            SalvageRun.of(scratch, data).assertIs("exact", "empty").assertHas(truth);
            SalvageRun.of(scratch, data, "--from", backups.get(1))
                    .assertIs("exact", "backup")
                    .assertHas(truth);

            // Zeros at the end of a file that is not the last are a hole.
            var middle = new WalFile(WalFile.all(data).get(1));
            middle.loseFrom(middle.entryWith("/in/2").start());
            assertStopsEarly(SalvageRun.of(scratch, data, "--from", backups.get(0)), history);
            Files.delete(middle.path());
            assertStopsEarly(SalvageRun.of(scratch, data, "--from", backups.get(0)), history);
            SalvageRun.of(scratch, data, "--from", backups.get(2))
                    .assertIs("exact", "backup")
                    .assertHas(truth);

            checkPurged(version, etcd, backups, truth);
        }
    }

    private void checkPurged(EtcdVersion version, EtcdProcess old, List<Path> backups, Contents truth)
            throws IOException {
        Path data = old.dataDir();
        List<Path> files = WalFile.all(data);
        try (EtcdProcess etcd = DataDirs.etcd(version)
                .plan(old.plan())
                .dataDir(data)
                .flags("--max-wals=1")
                .start()) {
            Await.until("the purge", Duration.ofMinutes(2), () -> Files.notExists(files.get(1)));
            etcd.stop();
        }
        SalvageRun.diagnose(data).orFail();

        SalvageRun tooOld = SalvageRun.of(scratch, data, "--from", backups.get(1));
        tooOld.assertIs("unconfirmed", "database").assertHas(truth);
        assertThat(tooOld.notes()).contains("in2.db");

        Path lost = DataDirs.withoutDatabase(data, scratch.resolve("lost"));
        assertThat(SalvageRun.of(scratch, lost).run().exit()).isEqualTo(20);
        SalvageRun.of(scratch, lost, "--from", backups.get(2))
                .assertIs("exact", "backup")
                .assertHas(truth);

        DataDirs.delete(data, ".snap");
        CommandLineRun diagnosis = SalvageRun.diagnose(data);
        try (EtcdProcess etcd =
                DataDirs.etcd(version).plan(old.plan()).dataDir(data).launch()) {
            // From 3.7 on, etcd takes the position of its raft snapshot from the WAL.
            if (version.atLeast(EtcdVersion.V3_7)) {
                assertThat(new Clients(etcd.awaitReady()).keys()).isEqualTo(truth.keys());
                diagnosis.orFail();
            } else {
                assertThat(etcd.awaitExit(Duration.ofMinutes(1))).isNotZero();
                assertThat(SalvageRun.kinds(diagnosis)).containsExactly("SnapFileMissing");
            }
        }
    }

    private static void assertStopsEarly(SalvageRun result, History history) throws IOException {
        result.assertTrueTo(history);
        assertThat(result.isComplete()).as("%s", result).isFalse();
        assertThat(result.json().at("/stopped/keys")).map(JsonNode::asText).contains("/in/3");
    }

    /** A put with an unknown lease fills the WAL, and not the db. */
    private static void fillTo(int files, EtcdProcess etcd, Clients clients) throws IOException {
        Map<String, Object> put = Clients.putOf("/filler", "x".repeat(2 << 20));
        put.put("lease", 999);
        while (WalFile.all(etcd.dataDir()).size() < files) {
            assertThat(clients.send(0, Clients.ROOT, "/kv/put", put).message()).contains("lease not found");
        }
    }
}
