package dev.rekindle.cli.archive;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.SnapshotShape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code rekindle archive} on archives from real restores. */
@Core
class ArchiveIT {
    @TempDir
    private Path volume;

    @Test
    void listsInspectsAndDeletesArchives() throws IOException {
        Path dataDir = volume.resolve("data/default.etcd");
        restore(SnapshotShape.MANY_KEYS, dataDir);
        restore(SnapshotShape.ONE_KEY, dataDir);
        restore(SnapshotShape.ONE_KEY, dataDir);

        JsonNode archives = CommandLineRun.of("archive", "list", volume, "-o", "json")
                .orFail()
                .json()
                .path("archives");
        assertThat(archives).hasSize(2);
        Path oldest = Path.of(archives.get(0).path("path").asText());
        assertThat(CommandLineRun.of("snapshot", "count", oldest.resolve("member/snap/db"), "-o", "json")
                        .orFail()
                        .json()
                        .path("count")
                        .asLong())
                .isGreaterThan(1);

        CommandLineRun young = CommandLineRun.of("archive", "delete", oldest);
        assertThat(young.exit()).isEqualTo(30);
        assertThat(young.err()).contains("may still need it for a rollback", "--restore-ended");
        assertThat(oldest).exists();
        CommandLineRun.of("archive", "delete", "--restore-ended", oldest).orFail();
        assertThat(oldest).doesNotExist();
        Path other = Path.of(archives.get(1).path("path").asText());
        Files.setLastModifiedTime(other, FileTime.from(Instant.now().minus(Duration.ofHours(25))));
        CommandLineRun.of("archive", "delete", other).orFail();

        assertThat(CommandLineRun.of("archive", "list", volume).orFail().out()).contains("no archives found");
        assertThat(dataDir.resolve("member/snap/db")).exists();
    }

    @Test
    void deletesOnlyArchives() throws IOException {
        Path dataDir = volume.resolve("etcd");
        restore(SnapshotShape.ONE_KEY, dataDir);

        for (Path other : new Path[] {dataDir, dataDir.resolve("member"), volume.resolve("nothing"), Path.of("/")}) {
            CommandLineRun refused = CommandLineRun.of("archive", "delete", "--restore-ended", other);
            assertThat(refused.exit()).isEqualTo(10);
            assertThat(refused.err()).contains("not an archive created by a restore");
        }
        assertThat(dataDir.resolve("member/snap/db")).exists();
    }

    private static void restore(SnapshotShape shape, Path dataDir) {
        CommandLineRun.of(
                        "snapshot",
                        "restore",
                        shape.of(EtcdVersion.V3_6).file(),
                        "--data-dir",
                        dataDir,
                        "--existing-data",
                        "archive")
                .orFail();
    }
}
