package dev.rekindle.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Creates a data directory with a two-day-old archive. */
final class ArchiveFixture {
    private ArchiveFixture() {}

    /** Restores twice and returns the archive's path. */
    static Path create(Path snapshot, Path dataDir, String restoreId) throws IOException {
        for (String id : List.of("first", restoreId)) {
            CommandLineRun.of(
                            "snapshot",
                            "restore",
                            snapshot,
                            "--data-dir",
                            dataDir,
                            "--existing-data",
                            "archive",
                            "--restore-id",
                            id)
                    .orFail();
        }
        Path archive = dataDir.resolve(".rekindle/archive-" + restoreId);
        Files.setLastModifiedTime(archive, FileTime.from(Instant.now().minus(Duration.ofDays(2))));
        return archive;
    }
}
