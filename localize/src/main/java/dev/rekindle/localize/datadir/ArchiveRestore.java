package dev.rekindle.localize.datadir;

import dev.rekindle.localize.disk.DiskEntry;
import dev.rekindle.localize.failure.EnvironmentException;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.request.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Moves the restored data aside and the archived data back into place. A {@link BootBlocker} replaces {@code member} from
 * the first change to the last, in every directory layout. So etcd never starts from a mix of both, and {@link
 * InterruptedRestoreRecovery} can resume.
 */
public final class ArchiveRestore {
    private final DiskSteps steps;
    private final RestorePaths layout;
    private final AtomicSwap swap;

    public ArchiveRestore(DiskSteps steps, RestorePaths layout, AtomicSwap swap) {
        this.steps = steps;
        this.layout = layout;
        this.swap = swap;
    }

    /** Runs all steps. Requires old data in the archive and nothing at the rolled-back paths. */
    public void run() throws IOException, EnvironmentException {
        List<Path> _ = new StagingArea(steps, layout).create();
        byte[] blocker = new BootBlocker(layout.token(), layout.walDir(), BootBlocker.Successor.OLD_MEMBER).toBytes();
        new StagingFiles(steps, Progress.SILENT).writeDurably(layout.stagedBlocker(), blocker);
        steps.at(CrashPoint.SYNC_STAGING).syncDirectory(layout.staging());
        swap.swapIn(layout.stagedBlocker(), layout.rolledBackMember());
        completeWhileBlocked();
    }

    /** Runs the remaining steps once the boot blocker has replaced {@code member}. */
    void completeWhileBlocked() throws IOException, EnvironmentException {
        if (!exists(layout.archivedMember())) {
            throw new EnvironmentException(
                    Reason.DISK_FAILED,
                    layout.archivedMember() + ": the old data is missing, so the rollback of restore " + layout.token()
                            + " cannot be completed; is this the same volume?");
        }
        swap.createDirectory(layout.rolledBack(), layout.kept());
        Optional<RestorePaths.Wal> wal = layout.wal();
        if (wal.isPresent()) {
            moveWalBack(wal.get());
        }
        if (exists(layout.marker())) {
            steps.at(CrashPoint.MOVE_MARKER).rename(layout.marker(), layout.rolledBackMarker());
            swap.syncBoth(layout.rolledBack(), layout.work().path());
        }
        swap.replaceBlocker(layout.archivedMember());
        if (steps.disk()
                .stat(layout.archivedMember())
                .filter(entry -> entry.kind() == DiskEntry.Kind.FILE)
                .isPresent()) {
            // The exchange left the boot blocker here.
            steps.at(CrashPoint.REMOVE_BLOCKER).deleteTree(layout.archivedMember());
        }
    }

    /**
     * Moves the restored WAL files out and the old ones back. Both may have the same names, so only the {@code
     * returning} directory shows which move is in progress.
     */
    private void moveWalBack(RestorePaths.Wal wal) throws IOException {
        if (!exists(wal.returning())) {
            swap.createDirectory(wal.rolledBack(), wal.work());
            move(wal.dir(), wal.rolledBack(), CrashPoint.ARCHIVE_WAL);
            swap.createDirectory(wal.archive(), wal.work());
            steps.at(CrashPoint.START_WAL_RETURN).rename(wal.archive(), wal.returning());
            steps.at(CrashPoint.SYNC_PUBLISHED).syncDirectory(wal.work().path());
        }
        move(wal.returning(), wal.dir(), CrashPoint.RETURN_WAL);
    }

    private void move(Path from, Path to, CrashPoint point) throws IOException {
        for (String name : steps.disk().list(from)) {
            if (DataDirectoryState.isWal(name)) {
                steps.at(point).rename(from.resolve(name), to.resolve(name));
            }
        }
        swap.syncBoth(to, from);
    }

    private boolean exists(Path path) throws IOException {
        return steps.disk().stat(path).isPresent();
    }
}
