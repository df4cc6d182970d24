package dev.rekindle.cli.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.SnapshotShape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a restore will refuse is said when the backup is taken and verified. */
class RefusalWarningsIT {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void warnsOfEtcdWithoutKeysUntilItHasOne() throws IOException {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            assertThat(backUpAndVerify(etcd, "empty"))
                    .allSatisfy(out -> assertThat(out).contains("warning", "has no keys", "v2"));
            etcd.api().put("key", "value");
            assertThat(backUpAndVerify(etcd, "filled"))
                    .allSatisfy(out -> assertThat(out).doesNotContain("no keys"));
        }
    }

    /** etcd 3.4 drops the deletion's row, so the snapshot's last row is older than its revision. */
    @Core
    @Test
    void restoresBackupWhoseLastWriteWasCompactedAway() throws IOException {
        String store = Files.createDirectory(directory.resolve("store")).toUri().toString();
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_4).start()) {
            etcd.api().put("kept", "value");
            etcd.api().put("deleted", "value");
            etcd.api().delete("deleted");
            etcd.api().compact(4);
            assertThat(output("backup", "--endpoints", etcd.clientUrl(), "--to", store))
                    .contains("revision  2")
                    .doesNotContain("warning");
        }

        assertThat(output("restore", "--latest", store, "--data-dir", directory.resolve("data")))
                .contains("revision  4");
    }

    @Test
    void warnsOfMissingTrailer() {
        Path bare = SnapshotShape.BARE_DB.of(EtcdVersion.V3_6).file();

        assertThat(output("snapshot", "verify", "--allow-missing-hash", bare))
                .contains("a restore needs --skip-hash-check");
    }

    private List<String> backUpAndVerify(EtcdProcess etcd, String name) throws IOException {
        String store = Files.createDirectory(directory.resolve(name)).toUri().toString();
        Path file = directory.resolve(name + ".db");
        Path foreign =
                Files.createDirectory(directory.resolve(name + "-foreign")).resolve("etcdctl.db");
        etcd.etcdctl().snapshotSave(foreign);
        return List.of(
                output("backup", "--endpoints", etcd.clientUrl(), "--to", store),
                output("verify", store),
                output("verify", "--deep", store),
                output("verify", "--deep", foreign.toUri()),
                output("snapshot", "save", "-o", "json", "--endpoints", etcd.clientUrl(), file),
                output("snapshot", "verify", file),
                output("snapshot", "verify", "-o", "json", file));
    }

    private static String output(Object... arguments) {
        return CommandLineRun.of(arguments).orFail().out();
    }
}
