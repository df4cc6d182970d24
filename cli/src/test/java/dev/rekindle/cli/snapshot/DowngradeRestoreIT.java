package dev.rekindle.cli.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.KvHash;
import dev.rekindle.testing.PreparedSnapshot;
import dev.rekindle.testing.SnapshotShape;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restores snapshots to an older etcd. Rekindle must refuse exactly those that etcd refuses. */
class DowngradeRestoreIT {
    private static final long NEWEST = 0;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"V3_6, V3_5", "V3_7, V3_5", "V3_5, V3_4"})
    void olderEtcdStartsWritesAndRestarts(EtcdVersion from, EtcdVersion to) {
        PreparedSnapshot snapshot = SnapshotShape.MANY_KEYS.of(from);

        CommandLineRun restore = restore(snapshot, "--target-version", to.minor());

        assertThat(restore.exit()).as(restore.err()).isZero();
        assertThat(restore.err()).contains("which is newer than " + to.minor());
        try (EtcdProcess older =
                EtcdProcess.of(to).dataDir(directory.resolve("data")).start()) {
            older.api().put("after", "going back");
            KvHash before = older.hashKv(NEWEST);
            older.restart();
            assertThat(older.hashKv(NEWEST)).isEqualTo(before);
            assertThat(older.api().get("after").orElseThrow().value()).hasToString("going back");
        }
    }

    @ParameterizedTest
    @CsvSource({"V3_7, V3_6"})
    void rejectsUnsupportedDowngrade(EtcdVersion from, EtcdVersion to) {
        PreparedSnapshot snapshot = SnapshotShape.MANY_KEYS.of(from);

        CommandLineRun refused = restore(snapshot, "--target-version", to.minor());
        assertThat(refused.exit()).isEqualTo(30);
        assertThat(refused.err()).contains("refuses to start from it");

        assertThat(restore(snapshot).exit()).isZero();
        try (EtcdProcess older =
                EtcdProcess.of(to).dataDir(directory.resolve("data")).launch()) {
            assertThat(older.awaitExit(Duration.ofSeconds(30))).isNotZero();
        }
    }

    private CommandLineRun restore(PreparedSnapshot snapshot, Object... more) {
        var all = new Object[more.length + 5];
        all[0] = "snapshot";
        all[1] = "restore";
        all[2] = snapshot.file();
        all[3] = "--data-dir";
        all[4] = directory.resolve("data");
        System.arraycopy(more, 0, all, 5, more.length);
        return CommandLineRun.of(all);
    }
}
