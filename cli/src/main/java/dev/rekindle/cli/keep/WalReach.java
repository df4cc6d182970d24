package dev.rekindle.cli.keep;

import dev.rekindle.repository.manifest.Manifest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks whether etcd's WAL still has the entry after a backup. It reads only file names.
 *
 * @param consistentIndex the last entry that the backup has applied
 */
record WalReach(Path directory, long consistentIndex) {
    /** A file is named after its sequence number and the index of its first entry. */
    private static final Pattern FILE = Pattern.compile("[0-9a-f]{16}-[0-9a-f]{16}\\.wal");

    private static final String GAP = "etcd's WAL no longer reaches the newest backup, so the writes since then cannot"
            + " be salvaged from it if the database is damaged";

    /** Returns empty if the backup does not tell its place in this cluster's log. */
    static Optional<WalReach> of(Path directory, Manifest backup, long clusterId) {
        return backup.salvage().isEmpty()
                        && backup.source().clusterId().equals(Long.toHexString(clusterId))
                        && backup.snapshot().consistentIndex().isPresent()
                ? Optional.of(new WalReach(
                        directory, backup.snapshot().consistentIndex().getAsLong()))
                : Optional.empty();
    }

    /** Describes the gap, if the names prove one. The text stays the same while the gap grows. */
    Optional<String> gap() {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(FILE.asMatchPredicate())
                    .min(Comparator.naturalOrder())
                    .filter(oldest -> Long.parseUnsignedLong(oldest, 17, 33, 16) > consistentIndex + 1)
                    .map(_ -> GAP);
        } catch (IOException | UncheckedIOException _) {
            return Optional.empty(); // a restore may be replacing the directory
        }
    }
}
