package dev.rekindle.localize.restore;

import dev.rekindle.localize.datadir.ArchiveRestore;
import dev.rekindle.localize.datadir.AtomicSwap;
import dev.rekindle.localize.datadir.CrashPoint;
import dev.rekindle.localize.datadir.DataDirectoryLock;
import dev.rekindle.localize.datadir.DataDirectoryState;
import dev.rekindle.localize.datadir.DiskSteps;
import dev.rekindle.localize.datadir.InterruptedRestoreRecovery;
import dev.rekindle.localize.datadir.RestorePaths;
import dev.rekindle.localize.datadir.StagingArea;
import dev.rekindle.localize.disk.Disk;
import dev.rekindle.localize.disk.DiskEntry;
import dev.rekindle.localize.disk.DiskLock;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.failure.TargetRefusedException;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.request.Progress;
import dev.rekindle.localize.request.RestoreRequest;
import dev.rekindle.localize.request.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Rolls back one restore of one member: moves the archived data back into place and the restored data aside. Deletes
 * nothing. If killed at any point, it leaves one of the two in place, or a file that keeps etcd from starting, and the
 * next run completes.
 */
public final class Rollback {
    private final RestorePaths layout;
    private final DiskSteps steps;
    private final Progress progress;
    private final Restore.Options options;
    private final DataDirectoryState state;

    Rollback(RestorePaths layout, Disk disk, Progress progress, Restore.Options options) {
        this.layout = layout;
        this.steps = new DiskSteps(disk, options.hook());
        this.progress = progress;
        this.options = options;
        this.state = new DataDirectoryState(disk, layout);
    }

    /**
     * Runs a rollback to completion. The caller decides whether a rollback is safe: anything that etcd has written
     * since the restore is moved aside too.
     *
     * @param token identifies the restore to roll back
     * @throws TargetRefusedException if there is no old data, or the current member is neither the restored nor the old
     *     one
     * @throws RestoreException for any other known reason
     * @throws IOException if the disk fails
     */
    public static RollbackResult run(String token, Target target, Disk disk, Progress progress)
            throws RestoreException, IOException, InterruptedException {
        if (!RestoreRequest.isToken(token)) {
            throw new UsageException("token: not a valid restore token: \"" + token + "\"");
        }
        return new Rollback(RestorePaths.find(target, token, disk), disk, progress, Restore.Options.DEFAULT).run();
    }

    RollbackResult run() throws RestoreException, IOException, InterruptedException {
        if (!state.needsRecovery()
                && !isBlocked()
                && !state.hasToken()
                && archived().isEmpty()) {
            return new RollbackResult.Unchanged(rolledBack());
        }
        DataDirectoryLock lock = new DataDirectoryLock(steps, layout, progress);
        try (DiskLock _ = lock.acquire(options.lockTimeout())) {
            new InterruptedRestoreRecovery(steps, layout).recover();
            if (needsRollback(lock)) {
                // From here on a failure is not undone: the next run recovers from it.
                new ArchiveRestore(steps, layout, new AtomicSwap(steps, layout)).run();
            }
            Optional<Path> aside = rolledBack();
            cleanUp(lock);
            return aside.isPresent()
                    ? new RollbackResult.MovedBack(aside.get())
                    : new RollbackResult.Unchanged(Optional.empty());
        }
    }

    private boolean needsRollback(DataDirectoryLock lock) throws RestoreException, IOException {
        try {
            return checkPreconditions();
        } catch (RestoreException | IOException e) {
            undo(lock, e);
            throw e;
        }
    }

    /** Returns whether there is data to move back, and throws if moving it is not allowed. */
    private boolean checkPreconditions() throws RestoreException, IOException {
        boolean restored = state.hasToken();
        Optional<Path> archived = archived();
        if (!restored && archived.isEmpty()) {
            return false;
        }
        if (archived.isEmpty()) {
            throw new TargetRefusedException(
                    Reason.TARGET_NOT_EMPTY,
                    layout.dataDir() + ": had no member before restore " + layout.token()
                            + ", so there is nothing to roll back to; the restored data stays, and its etcd does not"
                            + " start. To rejoin the old cluster, remove this member from it, clear its volume, and"
                            + " add it as a new member",
                    layout.archivedMember().toString(),
                    "no archive of this restore");
        }
        if (!restored && steps.disk().stat(layout.member()).isPresent()) {
            throw new TargetRefusedException(
                    Reason.TARGET_NOT_EMPTY,
                    layout.member() + ": was not created by restore " + layout.token()
                            + ", and is not the old data, which is still in " + archived.get()
                            + "; move one of the two away",
                    "the member of restore " + layout.token(),
                    state.describe());
        }
        if (rolledBack().isPresent()) {
            throw new TargetRefusedException(
                    Reason.TARGET_NOT_EMPTY,
                    layout.dataDir() + ": restore " + layout.token()
                            + " was already rolled back, but has data here again;" + " move " + layout.rolledBack()
                            + " away to roll it back again",
                    "no " + layout.rolledBack(),
                    "data from an earlier rollback");
        }
        state.refuseIfInUse();
        return true;
    }

    private void undo(DataDirectoryLock lock, Exception cause) {
        try {
            lock.remove();
            lock.deleteCreatedDirectories();
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    private Optional<Path> rolledBack() throws IOException {
        return steps.disk().stat(layout.rolledBack()).map(_ -> layout.rolledBack());
    }

    /**
     * Returns the old member if this restore archived it. Until recovery has run, the same path may contain new data
     * that was never published.
     */
    private Optional<Path> archived() throws IOException {
        Path archived = layout.archivedMember();
        boolean old = steps.disk().stat(archived).filter(DiskEntry::isDirectory).isPresent()
                && DataDirectoryState.receipt(steps.disk(), archived)
                        .filter(receipt -> receipt.token().equals(layout.token()))
                        .isEmpty();
        return old ? Optional.of(archived) : Optional.empty();
    }

    /** Returns whether {@code member} is a file. */
    private boolean isBlocked() throws IOException {
        return steps.disk()
                .stat(layout.member())
                .filter(entry -> entry.kind() == DiskEntry.Kind.FILE)
                .isPresent();
    }

    /** Cleans up after a completed rollback. The next run retries whatever fails here. */
    private void cleanUp(DataDirectoryLock lock) {
        try {
            Optional<RestorePaths.Wal> wal = layout.wal();
            if (wal.isPresent()) {
                steps.at(CrashPoint.DELETE_EMPTY).deleteIfEmpty(wal.get().returning());
                steps.at(CrashPoint.DELETE_EMPTY).deleteIfEmpty(wal.get().rolledBack());
            }
            new StagingArea(steps, layout).delete();
            lock.remove();
        } catch (IOException e) {
            progress.notice(
                    layout.work().path() + ": could not be cleaned up (" + e.getMessage() + "); this is harmless");
        }
    }
}
