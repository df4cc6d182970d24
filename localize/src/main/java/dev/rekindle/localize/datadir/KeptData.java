package dev.rekindle.localize.datadir;

import dev.rekindle.localize.disk.Disk;
import dev.rekindle.localize.disk.DiskEntry;
import dev.rekindle.snapshot.Sizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A member that an earlier restore or rollback moved aside on this volume. It stays until the user deletes it.
 *
 * @param bytes total size of its files
 * @param since when it was moved
 */
public record KeptData(Path path, long bytes, Instant since) {

    /** Lists the kept data in and beside a data directory, oldest first. */
    public static List<KeptData> of(Path dataDir, Disk disk) {
        return Stream.concat(Stream.of(new WorkDirectory(dataDir)), WorkDirectory.beside(dataDir).stream())
                .flatMap(work -> in(work, disk).stream())
                .sorted(Comparator.comparing(KeptData::since))
                .toList();
    }

    /** Lists the kept data of one work directory. The list is only informational, so a read error yields an empty list. */
    static List<KeptData> in(WorkDirectory work, Disk disk) {
        try {
            var kept = new ArrayList<KeptData>();
            for (String name : disk.stat(work.path()).isPresent() ? disk.list(work.path()) : List.<String>of()) {
                if (WorkDirectory.isArchive(name) || WorkDirectory.isRolledBack(name)) {
                    Path path = work.path().resolve(name);
                    kept.add(new KeptData(
                            path,
                            bytes(path, disk),
                            Files.getLastModifiedTime(path).toInstant()));
                }
            }

            return List.copyOf(kept);
        } catch (IOException e) {
            return List.of();
        }
    }

    private static long bytes(Path path, Disk disk) throws IOException {
        Optional<DiskEntry> entry = disk.stat(path);
        if (entry.isEmpty() || !entry.get().isDirectory()) {
            return entry.map(DiskEntry::size).orElse(0L);
        }
        long sum = 0;
        for (String name : disk.list(path)) {
            sum += bytes(path.resolve(name), disk);
        }
        return sum;
    }

    /** Returns a suffix for a message that asks the user to free space; empty if nothing is kept. */
    public static String advice(List<KeptData> kept) {
        return kept.isEmpty()
                ? ""
                : ", for example by deleting data that earlier restores moved aside, if it is no longer needed: "
                        + kept.stream()
                                .map(one -> one.path() + " (" + Sizes.of(one.bytes()) + ")")
                                .collect(Collectors.joining(", "));
    }
}
