package dev.rekindle.localize;

import dev.rekindle.localize.datadir.OwnerRules;
import dev.rekindle.localize.datadir.RestorePaths;
import dev.rekindle.localize.datadir.WorkDirectory;
import dev.rekindle.localize.disk.Disk;
import dev.rekindle.localize.disk.DiskEntry;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.request.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Guards a restore against the script that starts etcd. These steps run before or after the engine's. They are idempotent, and the
 * script starts only after all of them have succeeded.
 *
 * @param stateFiles what the script remembers about the member, relative to the data directory
 * @param archivesBeside whether to keep archives outside the data directory, which the script may delete
 * @param volumes the mount paths of the container; empty if the data directory is known to be on one
 */
record Entrypoint(List<String> stateFiles, boolean archivesBeside, List<Path> volumes) {
    private static final Pattern STATE_FILE = Pattern.compile("(\\.\\./)?\\w[\\w.-]*");

    /** Parses the values of the options, which are comma-separated lists. */
    static Entrypoint parse(Optional<String> stateFiles, Optional<String> archivePlace, Optional<String> volumes)
            throws UsageException {
        List<String> files = split(stateFiles);
        for (String file : files) {
            if (!STATE_FILE.matcher(file).matches() || file.equals("member")) {
                throw new UsageException("state-files: expected NAME or ../NAME, found \"" + file + "\"");
            }
        }
        if (!archivePlace.orElse("beside").equals("beside")) {
            throw new UsageException("archive-place: expected beside, found \"" + archivePlace.get() + "\"");
        }
        return new Entrypoint(
                files,
                archivePlace.isPresent(),
                split(volumes).stream().map(Path::of).toList());
    }

    private static List<String> split(Optional<String> list) {
        return list.map(text -> List.of(text.split(",", -1))).orElse(List.of());
    }

    /** Rejects a data directory that only this container sees, and creates the place for the archive. */
    void prepare(Path dataDir, Disk disk, Progress progress) throws UsageException, IOException {
        if (!volumes.isEmpty() && volumes.stream().noneMatch(dataDir::startsWith)) {
            throw new UsageException(
                    dataDir
                            + ": is on no volume, so etcd would not see the restored data; set target.settings.dataDir to the directory that etcd uses");
        }
        Optional<WorkDirectory> beside = WorkDirectory.beside(dataDir);
        // A link may lead to another file system, from which nothing can be renamed.
        if (archivesBeside
                && beside.isPresent()
                && isDirectory(dataDir, disk)
                && disk.stat(dataDir.resolve("member")).isPresent()
                && disk.stat(beside.get().path()).isEmpty()) {
            try {
                disk.createDirectory(beside.get().path(), 0700);
            } catch (IOException e) {
                progress.notice(beside.get().path() + ": cannot be created (" + e.getMessage()
                        + "), so the old data is archived inside the data directory");
                return;
            }
            disk.syncDirectory(beside.get().parent());
        }
    }

    /**
     * Moves the state files into the member that they describe, which a restore or rollback has set aside. They do not come back with
     * it: without them, a script starts etcd on the data that it finds.
     */
    void moveStateFiles(RestorePaths layout, Path memberAside, Disk disk) throws IOException {
        Path directory = memberAside.resolve("state-" + layout.token());
        for (String name : stateFiles) {
            Path file = layout.dataDir().resolve(name).normalize();
            Path aside = directory.resolve(name.replace("../", ""));
            // If it is there already, the file is of the new member, and this is a restart of its pod.
            if (disk.stat(file).isPresent()
                    && isDirectory(memberAside, disk)
                    && disk.stat(aside).isEmpty()) {
                if (disk.stat(directory).isEmpty()) {
                    createFor(memberAside, directory, disk);
                    disk.syncDirectory(memberAside);
                }
                disk.rename(file, aside);
                disk.syncDirectory(directory);
                disk.syncDirectory(Objects.requireNonNull(file.getParent()));
            }
        }
    }

    /** Root gives the directory to the member's owner, whose script may have to delete it. */
    private static void createFor(Path member, Path directory, Disk disk) throws IOException {
        disk.createDirectory(directory, 0700);
        DiskEntry owner = disk.stat(member).orElseThrow();
        if (disk.stat(directory).orElseThrow().uid() == OwnerRules.ROOT && owner.uid() != OwnerRules.ROOT) {
            disk.setOwner(directory, owner.uid(), owner.gid());
        }
    }

    private static boolean isDirectory(Path path, Disk disk) throws IOException {
        return disk.stat(path).filter(DiskEntry::isDirectory).isPresent();
    }
}
