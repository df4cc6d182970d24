package dev.rekindle.engine.crash;

import dev.rekindle.engine.SourceSnapshot;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;

/** Creates snapshots of a newly filled etcd. */
final class FreshSnapshot {
    private FreshSnapshot() {}

    /**
     * Creates a small snapshot that exercises every restore step and is fast enough for
     * hundreds of runs. Creates {@code directory} if needed.
     */
    static SourceSnapshot create(EtcdVersion version, Path directory) throws IOException {
        return create(version, directory, 300, 10);
    }

    /** Creates a snapshot with the given key count and value size. */
    static SourceSnapshot create(EtcdVersion version, Path directory, int keys, int valueSize) throws IOException {
        Files.createDirectories(directory);
        var random = new Random(keys);
        try (var etcd = EtcdProcess.of(version).start()) {
            for (int i = 0; i < keys; i++) {
                var value = new StringBuilder();
                random.ints(valueSize, 'a', 'z').forEach(letter -> value.append((char) letter));
                etcd.api().put("key-" + i, value.toString());
            }
            etcd.api().delete("key-0");
            return SourceSnapshot.capture(etcd, directory.resolve("snapshot.db"));
        }
    }
}
