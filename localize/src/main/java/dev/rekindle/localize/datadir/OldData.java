package dev.rekindle.localize.datadir;

import dev.rekindle.localize.disk.Disk;
import dev.rekindle.localize.disk.DiskEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Lists and deletes the data that restores and rollbacks moved aside on a volume. */
public final class OldData {
    /** No restore by the operator takes longer, so older data is no longer needed for a rollback. */
    public static final Duration MAX_RESTORE_DURATION = Duration.ofHours(24);

    /** In a mounted claim, etcd's data directory is the volume root or a directory below it. */
    private static final int MAX_DEPTH = 4;

    private final Disk disk;

    /** Creates an instance that works on the given disk. */
    public OldData(Disk disk) {
        this.disk = disk;
    }

    /** Lists the kept data below a volume or data directory, oldest first. Does not follow symbolic links. */
    public List<KeptData> listBelow(Path directory) throws IOException {
        var found = new ArrayList<>(KeptData.of(directory, disk));
        collect(directory, MAX_DEPTH, found);
        return found.stream()
                .distinct()
                .sorted(Comparator.comparing(KeptData::since))
                .toList();
    }

    private void collect(Path directory, int levels, List<KeptData> found) throws IOException {
        if (levels == 0) {
            found.addAll(KeptData.in(new WorkDirectory(directory), disk));
            return;
        }
        for (String name : disk.list(directory)) {
            Path below = directory.resolve(name);
            if (WorkDirectory.isWorkDirectory(name)) {
                found.addAll(KeptData.in(new WorkDirectory(directory, name), disk));
            } else if (!name.equals("lost+found")
                    && disk.stat(below).filter(DiskEntry::isDirectory).isPresent()) {
                collect(below, levels - 1, found);
            }
        }
    }

    /** Returns the kept data at a path, or empty if the path is missing or is something else. */
    public Optional<KeptData> findAt(Path path) {
        Path directory = path.toAbsolutePath().normalize();
        Path work = directory.getParent();
        Path above = work == null ? null : work.getParent();
        String name = work == null ? "" : String.valueOf(work.getFileName());
        return above == null || !WorkDirectory.isWorkDirectory(name)
                ? Optional.empty()
                : KeptData.in(new WorkDirectory(above, name), disk).stream()
                        .filter(kept -> kept.path().equals(directory))
                        .findFirst();
    }

    /** Deletes the data permanently. Another call completes an interrupted deletion. */
    public void delete(KeptData kept) throws IOException {
        disk.deleteTree(kept.path());
    }
}
