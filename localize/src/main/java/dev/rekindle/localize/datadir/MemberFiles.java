package dev.rekindle.localize.datadir;

import dev.rekindle.localize.disk.Disk;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.TargetRefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The files of an existing member as etcd finds them, which is through symbolic links. Read-only. */
public record MemberFiles(Path dataDir, Disk disk) {
    /** Returns the path of the database, which may be missing. */
    public Path database() {
        return dataDir.resolve("member/snap/db");
    }

    /** Returns whether the database exists. */
    public boolean hasDatabase() {
        return Files.isRegularFile(database());
    }

    /** Returns where etcd keeps the WAL unless it has {@code --wal-dir}. */
    public Path defaultWalDir() {
        return dataDir.resolve("member/wal");
    }

    /** Lists etcd's files in a WAL directory, sorted. The directory may be missing. */
    public List<Path> walFiles(Path walDir) throws IOException {
        return Files.isDirectory(walDir)
                ? disk.list(walDir).stream()
                        .filter(DataDirectoryState::isWal)
                        .map(walDir::resolve)
                        .toList()
                : List.of();
    }

    /**
     * Rejects a member that a running etcd uses. etcd locks its database, so the location of the WAL need not be known.
     * The WAL's locks remain while a defragmentation replaces the database, and are visible without native access.
     */
    public void refuseIfInUse(Optional<Path> walDir) throws IOException, TargetRefusedException {
        List<Path> wal = new ArrayList<>(walFiles(defaultWalDir()));
        if (walDir.isPresent()) {
            wal.addAll(walFiles(walDir.get()));
        }
        for (Path file : wal) {
            if (Files.isRegularFile(file) && disk.isLockedByAnother(file.toRealPath())) {
                throw inUse("WAL " + file);
            }
        }
        if (hasDatabase() && disk.isDatabaseLocked(database())) {
            throw inUse("database " + database());
        }
    }

    private TargetRefusedException inUse(String file) {
        return new TargetRefusedException(
                Reason.TARGET_IN_USE,
                dataDir + ": an etcd process is using it (its " + file + " is locked); stop that etcd first",
                "no running etcd",
                "a lock");
    }

    /** Returns a note for each link that leads out of the member, because the new member has none. */
    public List<String> linkNotes() throws IOException {
        List<String> notes = new ArrayList<>();
        for (Path path : List.of(defaultWalDir(), dataDir.resolve("member/snap"), database())) {
            if (Files.isSymbolicLink(path)) {
                notes.add(path + " was a symbolic link to " + Files.readSymbolicLink(path)
                        + ", and the restored member has no such link"
                        + (path.equals(defaultWalDir())
                                ? "; to keep the WAL on another disk, pass --wal-dir to the restore and to etcd"
                                : "; its database is on the volume of " + dataDir));
            }
        }
        return notes;
    }
}
