package dev.rekindle.bbolt;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fuzzes the reader, which must reject the input or finish reading. A normal test run replays the seeds in {@code
 * src/test/resources}; with {@code JAZZER_FUZZ=1} in the environment Jazzer generates new ones.
 */
@Slow
class ReaderFuzzIT {
    @TempDir
    private static Path directory;

    @FuzzTest(maxDuration = "60s")
    void readsAnyBytes(byte[] bytes) throws IOException {
        Path file = directory.resolve("any.db");
        FullTraversal.everything(Files.write(file, bytes));

        if (bytes.length >= 2 * PageLayout.SMALLEST_PAGE) {
            MemorySegment sealed = MemorySegment.ofArray(bytes.clone());
            BboltImage.seal(sealed, 0);
            BboltImage.seal(sealed, PageLayout.SMALLEST_PAGE);
            FullTraversal.everything(Files.write(file, sealed.toArray(java.lang.foreign.ValueLayout.JAVA_BYTE)));
        }
    }
}
