package dev.rekindle.cli.keep;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetricsFileTest {
    @Test
    void logDoesNotRecreateDeletedFile(@TempDir Path folder) throws IOException {
        Path path = folder.resolve("keep.prom");
        var metrics = new MetricsFile(path, "store");
        metrics.write(Instant.EPOCH, Optional.empty());
        assertThat(path).exists();

        metrics.delete();
        metrics.writeLog(Optional.empty(), Instant.EPOCH);

        assertThat(folder).isEmptyDirectory();
    }
}
