package dev.rekindle.localize;

import dev.rekindle.localize.wal.RestoredWal;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The paths of one restore.
 *
 * @param walDir etcd's WAL directory, if it is outside {@code member}
 */
record RestorePaths(Path dataDir, Optional<Path> walDir, String token) {
    static RestorePaths of(RestoreRequest request) {
        return new RestorePaths(request.target().dataDir(), request.target().walDir(), request.token());
    }

    WorkDirectory work() {
        return new WorkDirectory(dataDir);
    }

    /** Returns the member directory that etcd uses. */
    Path member() {
        return dataDir.resolve("member");
    }

    Path staging() {
        return work().staging(token);
    }

    Path stagedMember() {
        return staging().resolve("member");
    }

    /** Returns the staged file that replaces {@code member} while data and WAL directory are inconsistent. */
    Path stagedBlocker() {
        return staging().resolve("barrier");
    }

    Path archive() {
        return work().archive(token);
    }

    /** Returns where this restore archives the previous member. */
    Path archivedMember() {
        return archive().resolve("member");
    }

    /** Returns the directory in which a rollback keeps the restored data. */
    Path rolledBack() {
        return work().rolledBack(token);
    }

    Path rolledBackMember() {
        return rolledBack().resolve("member");
    }

    Path rolledBackMarker() {
        return rolledBack().resolve("joiner");
    }

    Path marker() {
        return work().marker(token);
    }

    RestorePaths withToken(String other) {
        return new RestorePaths(dataDir, walDir, other);
    }

    /** The paths in a separate WAL directory. */
    record Wal(Path dir, String token) {
        WorkDirectory work() {
            return new WorkDirectory(dir);
        }

        Path staged() {
            return work().staging(token).resolve(RestoredWal.FILE_NAME);
        }

        Path published() {
            return dir.resolve(RestoredWal.FILE_NAME);
        }

        Path archive() {
            return work().archive(token);
        }

        Path rolledBack() {
            return work().rolledBack(token);
        }

        Path returning() {
            return work().returning(token);
        }
    }

    /** Returns the paths in the separate WAL directory, if there is one. */
    Optional<Wal> wal() {
        return walDir.map(dir -> new Wal(dir, token));
    }
}
