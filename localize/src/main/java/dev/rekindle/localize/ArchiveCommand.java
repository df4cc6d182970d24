package dev.rekindle.localize;

import dev.rekindle.localize.datadir.DataDirectoryState;
import dev.rekindle.localize.datadir.RestorePaths;
import dev.rekindle.localize.datadir.WorkDirectory;
import dev.rekindle.localize.disk.Disk;
import dev.rekindle.localize.disk.DiskEntry;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.TargetRefusedException;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.request.RestoreRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Checks or deletes one directory that a restore or rollback set aside, while etcd may be running. It takes no lock: a
 * lock file left by a killed run would look like an interrupted restore to the member's init container.
 */
final class ArchiveCommand {
    private static final String ROLLED_BACK = "rolled-back-";

    /** The operator's tokens have no dot, so no restore uses such a name. */
    private static final String DELETING = ".deleting";

    private final Disk disk;
    private final RestorePaths layout;
    private final Path kept;

    /** What a rollback would find. */
    enum Finding {
        /** The old data is in the archive and can be moved back. */
        ARCHIVED,
        /** This restore has no data here, so a rollback would change nothing. */
        UNCHANGED
    }

    private ArchiveCommand(Disk disk, RestorePaths layout, Path kept) {
        this.disk = disk;
        this.layout = layout;
        this.kept = kept;
    }

    /**
     * Creates the command.
     *
     * @param directory etcd's data directory, or its separate WAL directory
     * @param name {@code archive-TOKEN} or {@code rolled-back-TOKEN}
     */
    static ArchiveCommand of(Path directory, String name, Disk disk) throws UsageException, IOException {
        boolean isRolledBack = WorkDirectory.isRolledBack(name);
        String token = isRolledBack ? name.substring(ROLLED_BACK.length()) : WorkDirectory.token(name);
        if (!(isRolledBack || WorkDirectory.isArchive(name)) || !RestoreRequest.isToken(token)) {
            throw new UsageException("archive: expected archive-TOKEN or rolled-back-TOKEN, found \"" + name + "\"");
        }
        var layout = RestorePaths.find(directory, Optional.empty(), token, disk);
        return new ArchiveCommand(disk, layout, isRolledBack ? layout.rolledBack() : layout.archive());
    }

    /**
     * Checks that a rollback would succeed. Writes nothing.
     *
     * @throws TargetRefusedException if it would not
     */
    Finding check() throws IOException, TargetRefusedException {
        var state = new DataDirectoryState(disk, layout);
        boolean restored = state.hasToken();
        if (!hasOldMember()) {
            if (restored) {
                throw refusal("the restored data is in place, but "
                        + layout.archive().getFileName() + " is missing or has no database");
            }
            return hasWal(layout.archive()) ? Finding.ARCHIVED : Finding.UNCHANGED;
        }
        if (!restored && isDirectory(layout.member())) {
            throw refusal("the data directory holds " + state.describe() + ", not that of restore " + layout.token());
        }
        if (restored && isDirectory(layout.rolledBackMember())) {
            throw refusal("restore " + layout.token() + " was already rolled back here");
        }
        return Finding.ARCHIVED;
    }

    /**
     * Deletes the directory. It is renamed first, so that a rollback never finds a part of it. Another call completes
     * an interrupted deletion.
     *
     * @throws TargetRefusedException if etcd has no other data here
     */
    void delete() throws IOException, TargetRefusedException {
        if (!hasDatabase(layout.member()) && !hasWal(layout.dataDir())) {
            throw refusal("etcd has no data in this directory, so " + kept.getFileName()
                    + " may be the only copy; nothing was deleted");
        }
        if (new DataDirectoryState(disk, layout).needsRecovery()) {
            throw refusal("a restore or rollback is running here or was interrupted; nothing was deleted");
        }
        Path work = layout.kept().path();
        if (disk.stat(work).isEmpty()) {
            return;
        }
        if (!isDirectory(work)) {
            throw refusal(work.getFileName() + " is not a directory; nothing was deleted");
        }
        Path doomed = work.resolve(kept.getFileName() + DELETING);
        disk.deleteTree(doomed);
        if (disk.stat(kept).isPresent()) {
            disk.rename(kept, doomed);
            disk.syncDirectory(work);
            disk.deleteTree(doomed);
        }
        disk.syncDirectory(work);
    }

    /** After an interrupted restore, the archive may contain new data that was never published. */
    private boolean hasOldMember() throws IOException {
        return hasDatabase(layout.archivedMember())
                && DataDirectoryState.receipt(disk, layout.archivedMember())
                        .filter(receipt -> receipt.token().equals(layout.token()))
                        .isEmpty();
    }

    private boolean hasDatabase(Path member) throws IOException {
        return isDirectory(member) && disk.stat(member.resolve("snap/db")).isPresent();
    }

    private boolean hasWal(Path directory) throws IOException {
        return isDirectory(directory) && disk.list(directory).stream().anyMatch(name -> name.endsWith(".wal"));
    }

    private boolean isDirectory(Path path) throws IOException {
        return disk.stat(path).filter(DiskEntry::isDirectory).isPresent();
    }

    private static TargetRefusedException refusal(String message) {
        return new TargetRefusedException(Reason.TARGET_NOT_EMPTY, message, "", "");
    }
}
