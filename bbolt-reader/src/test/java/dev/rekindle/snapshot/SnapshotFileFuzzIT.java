package dev.rekindle.snapshot;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rekindle.bbolt.PageLayout;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fuzzes queries, with corrected meta checksums. Each must reject the input or return a result. Seeds are replayed;
 * {@code JAZZER_FUZZ=1} generates new ones.
 */
class SnapshotFileFuzzIT {
    @TempDir
    private static Path directory;

    @FuzzTest(maxDuration = "60s")
    void answersAnyBytes(byte[] bytes) throws IOException {
        Path file = directory.resolve("any.db");
        if (bytes.length >= 2 * PageLayout.SMALLEST_PAGE) {
            MemorySegment sealed = MemorySegment.ofArray(bytes.clone());
            for (long start : new long[] {0, PageLayout.SMALLEST_PAGE}) {
                sealed.set(PageLayout.U64, start + PageLayout.META_CHECKSUM, PageLayout.metaChecksum(sealed, start));
            }
            AllQueries.everything(Files.write(file, sealed.toArray(ValueLayout.JAVA_BYTE)));
        }
    }
}
