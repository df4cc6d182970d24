package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.backup.keep.AgentFiles;
import dev.rekindle.backup.keep.KeptDrills;
import dev.rekindle.drill.DrillFiles;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.RunningCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which of a node's backups its drills take, and what they report. */
class NodeDrillIT {
    private final Path etcd = EtcdVersion.V3_6.binaries().etcd();
    private EtcdHosts hosts;
    private EtcdHosts.Host host;
    private Path backups;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        hosts = EtcdHosts.start(directory, 1);
        host = hosts.host(1);
        backups = host.path("/var/lib/rekindle");
        Path program = Files.createDirectories(host.path("/usr/local/bin")).resolve("etcd");
        if (Files.notExists(program)) {
            Files.copy(etcd, program);
        }
        host.put("/keys/a", "x");
        host.put("/keys/b", "x");
        backUp("first");
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    @Test
    void passesAfterUndo() throws IOException {
        host.rekindle("node", "restore", "--latest", "--yes", "--roll-back").orFail();
        backUp("undone");
        host.rekindle("node", "undo", "--yes").orFail();
        Object[] drill = {"drill", "--from", backups, "--etcd", etcd.resolveSibling("")};

        backUp("later");
        assertThat(CommandLineRun.of(drill).orFail().out())
                .as("by the store's records")
                .contains("key later-");

        try (var others = Files.newDirectoryStream(backups, "{node,later}-*")) {
            others.forEach(DrillFiles::delete);
        }
        DrillFiles.delete(
                backups.resolve(BackupKeys.historyOf(ObjectPrefix.ROOT).value()));
        assertThat(host.rekindle(drill).orFail().out()).as("by the journals").contains("key first-");
        assertThat(keepDrill().message()).startsWith("restored first-").contains("was undone");
    }

    @Test
    void keepMarksDamagedBackupAndThenPassesOverIt() throws IOException {
        Path newest = backUp("second");
        byte[] bytes = Files.readAllBytes(newest);
        bytes[bytes.length / 2] ^= 1;
        Files.write(newest, bytes);

        assertThat(keepDrill().failure()).contains("DigestMismatch");
        assertThat(Path.of(newest + ".suspect")).exists();
        assertThat(keepDrill().message()).startsWith("restored first-").contains("passed over second-");
    }

    @Test
    void keepReportsRefusalWithItsOwnReason() throws IOException {
        host.loseData();
        host.systemctl("start");
        host.awaitWrites();
        backUp("emptied");

        KeptDrills.Run run = keepDrill();

        assertThat(run.failure()).contains("BackupAmbiguous");
        assertThat(run.message()).contains("first-");
    }

    private Path backUp(String name) {
        return backups.resolve(host.rekindle("backup", "--control-plane", "--name", name, "-o", "json")
                .orFail()
                .json()
                .path("key")
                .asText());
    }

    /** Under an agent whose plan has no schedule, keep takes no backup of its own. */
    private KeptDrills.Run keepDrill() throws IOException {
        var files = new AgentFiles(backups);
        files.write(KeptDrills.NONE);
        try (RunningCommand keep =
                host.start("keep", "--control-plane", "--with-agent", "--drill=@weekly", "--min-free=1MiB")) {
            Await.pollSlowly(
                    "a drill", Duration.ofMinutes(2), () -> keep.output().contains("the drill "), keep::output);
        }
        return files.drills().last().orElseThrow();
    }
}
