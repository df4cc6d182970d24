package dev.rekindle.localize.datadir;

import dev.rekindle.localize.disk.Disk;
import dev.rekindle.localize.disk.DiskEntry;
import dev.rekindle.localize.request.Target;
import dev.rekindle.localize.wal.RestoredWal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The paths of one restore.
 *
 * @param walDir etcd's WAL directory, if it is outside {@code member}
 * @param kept has this restore's archive, and what its rollback sets aside
 */
public record RestorePaths(Path dataDir, Optional<Path> walDir, String token, WorkDirectory kept) {
    RestorePaths(Path dataDir, Optional<Path> walDir, String token) {
        this(dataDir, walDir, token, new WorkDirectory(dataDir));
    }

    /** Keeps archives beside the data directory if a work directory exists there, unless this restore has one inside. */
    public static RestorePaths find(Path dataDir, Optional<Path> walDir, String token, Disk disk) throws IOException {
        var inside = new RestorePaths(dataDir, walDir, token);
        Optional<WorkDirectory> beside = WorkDirectory.beside(dataDir);
        boolean isBeside = beside.isPresent()
                && disk.stat(beside.get().path()).filter(DiskEntry::isDirectory).isPresent()
                && disk.stat(inside.archive()).isEmpty()
                && disk.stat(inside.rolledBack()).isEmpty();
        return isBeside ? new RestorePaths(dataDir, walDir, token, beside.get()) : inside;
    }

    public static RestorePaths find(Target target, String token, Disk disk) throws IOException {
        return find(target.dataDir(), target.walDir(), token, disk);
    }

    public WorkDirectory work() {
        return new WorkDirectory(dataDir);
    }

    /** Returns the member directory that etcd uses. */
    public Path member() {
        return dataDir.resolve("member");
    }

    public Path staging() {
        return work().staging(token);
    }

    public Path stagedMember() {
        return staging().resolve("member");
    }

    /** Returns the staged file that replaces {@code member} while data and WAL directory are inconsistent. */
    public Path stagedBlocker() {
        return staging().resolve("barrier");
    }

    public Path archive() {
        return kept.archive(token);
    }

    /** Returns where this restore archives the previous member. */
    public Path archivedMember() {
        return archive().resolve("member");
    }

    /** Returns the directory in which a rollback keeps the restored data. */
    public Path rolledBack() {
        return kept.rolledBack(token);
    }

    public Path rolledBackMember() {
        return rolledBack().resolve("member");
    }

    Path rolledBackMarker() {
        return rolledBack().resolve("joiner");
    }

    Path marker() {
        return work().marker(token);
    }

    RestorePaths withToken(String other, Disk disk) throws IOException {
        return find(dataDir, walDir, other, disk);
    }

    /** The paths in a separate WAL directory. */
    public record Wal(Path dir, String token) {
        public WorkDirectory work() {
            return new WorkDirectory(dir);
        }

        public Path staged() {
            return work().staging(token).resolve(RestoredWal.FILE_NAME);
        }

        Path published() {
            return dir.resolve(RestoredWal.FILE_NAME);
        }

        public Path archive() {
            return work().archive(token);
        }

        public Path rolledBack() {
            return work().rolledBack(token);
        }

        public Path returning() {
            return work().returning(token);
        }
    }

    /** Returns the paths in the separate WAL directory, if there is one. */
    public Optional<Wal> wal() {
        return walDir.map(dir -> new Wal(dir, token));
    }
}
