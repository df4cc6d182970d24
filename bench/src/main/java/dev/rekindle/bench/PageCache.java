package dev.rekindle.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Controls the page cache of single files and directories. Other programs keep theirs. */
final class PageCache {
    private PageCache() {}

    static void load(Path path) throws IOException, InterruptedException {
        Invocation.of("sh", "-c", "find \"$0\" -type f -exec cat {} + >/dev/null", path)
                .run();
    }

    static void evict(Path path) throws IOException, InterruptedException {
        Invocation.of("find", path, "-type", "f", "-exec", "dd", "if={}", "iflag=nocache", "count=0", ";")
                .run();
    }

    static double cachedPercent(Path file) throws IOException, InterruptedException {
        String bytes = Invocation.of("fincore", "--bytes", "--noheadings", "--output=RES", file)
                .run();
        return 100.0 * Long.parseLong(bytes) / Files.size(file);
    }
}
