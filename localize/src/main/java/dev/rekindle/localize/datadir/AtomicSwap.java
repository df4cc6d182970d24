package dev.rekindle.localize.datadir;

import dev.rekindle.localize.disk.Disk;
import dev.rekindle.localize.disk.DiskEntry;
import dev.rekindle.localize.failure.EnvironmentException;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.wal.RestoredWal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * Moves a staged, durable member into place and old data to the archive. Every step leaves the old member, the new one,
 * or a state that {@link InterruptedRestoreRecovery} recognizes and completes.
 *
 * <p>Within one directory this takes one rename, or one exchange if old data exists. With a separate WAL directory it
 * cannot be atomic, so a {@link BootBlocker} keeps etcd from starting in between: blocker in, old WAL out, new WAL in,
 * member in.
 */
public final class AtomicSwap {
    private final DiskSteps steps;
    private final RestorePaths layout;

    public AtomicSwap(DiskSteps steps, RestorePaths layout) {
        this.steps = steps;
        this.layout = layout;
    }

    /** Publishes the staged member. */
    public void publishMember() throws IOException, EnvironmentException {
        if (layout.walDir().isPresent()) {
            swapIn(layout.stagedBlocker(), layout.archivedMember());
            completeWhileBlocked(BootBlocker.Successor.MEMBER);
        } else {
            swapIn(layout.stagedMember(), layout.archivedMember());
        }
    }

    /** Archives all old data and publishes the staged marker, which records that this member starts empty. */
    public void publishEmpty(Path stagedMarker) throws IOException, EnvironmentException {
        if (layout.walDir().isPresent()) {
            swapIn(layout.stagedBlocker(), layout.archivedMember());
            archiveWal(layout.wal().get());
        } else if (exists(layout.member())) {
            createDirectory(layout.archive(), layout.kept());
            steps.at(CrashPoint.ARCHIVE_MEMBER).rename(layout.member(), layout.archivedMember());
            syncBoth(layout.archive(), layout.dataDir());
        }
        steps.at(CrashPoint.PUBLISH_MARKER).rename(stagedMarker, layout.marker());
        steps.at(CrashPoint.SYNC_PUBLISHED).syncDirectory(layout.work().path());
        if (layout.walDir().isPresent()) {
            completeWhileBlocked(BootBlocker.Successor.NOTHING);
        }
    }

    /** Runs the remaining steps once the boot blocker has replaced {@code member}. */
    void completeWhileBlocked(BootBlocker.Successor then) throws IOException, EnvironmentException {
        switch (then) {
            case MEMBER -> {
                if (layout.wal().isPresent()) {
                    replaceWal(layout.wal().get());
                }
                replaceBlocker(layout.stagedMember());
            }
            case NOTHING -> {
                if (layout.wal().isPresent()) {
                    archiveWal(layout.wal().get());
                }
                steps.at(CrashPoint.REMOVE_BLOCKER).deleteTree(layout.member());
                steps.at(CrashPoint.SYNC_PUBLISHED).syncDirectory(layout.dataDir());
            }
            case OLD_MEMBER -> new ArchiveRestore(steps, layout, this).completeWhileBlocked();
        }
    }

    /** Moves a staged path to {@code member}, and any existing member to {@code aside}, which must not exist. */
    void swapIn(Path staged, Path aside) throws IOException {
        if (!exists(layout.member())) {
            publish(staged);
            return;
        }
        Path place = parent(aside);
        createDirectory(place, layout.kept());
        // Rename first, so that the exchange leaves the old data at its final path and never under a staging name.
        steps.at(CrashPoint.PREPARE_EXCHANGE).rename(staged, aside);
        syncBoth(place, layout.staging());
        if (steps.at(CrashPoint.EXCHANGE).exchange(aside, layout.member()) == Disk.Exchange.DONE) {
            syncBoth(layout.dataDir(), place);
            return;
        }
        steps.at(CrashPoint.UNDO_PREPARE).rename(aside, staged);
        syncBoth(layout.staging(), place);
        steps.at(CrashPoint.ARCHIVE_MEMBER).rename(layout.member(), aside);
        syncBoth(place, layout.dataDir());
        publish(staged);
    }

    /** Renames a path to {@code member}, which must not exist. */
    void publish(Path waiting) throws IOException {
        steps.at(CrashPoint.PUBLISH_MEMBER).rename(waiting, layout.member());
        syncBoth(layout.dataDir(), parent(waiting));
    }

    /** Replaces the boot blocker with a member. The blocker ends up at {@code waiting} or at its own staging path. */
    void replaceBlocker(Path waiting) throws IOException {
        if (steps.at(CrashPoint.EXCHANGE).exchange(waiting, layout.member()) == Disk.Exchange.DONE) {
            syncBoth(layout.dataDir(), parent(waiting));
            return;
        }
        steps.at(CrashPoint.REMOVE_BLOCKER).rename(layout.member(), layout.stagedBlocker());
        syncBoth(layout.staging(), layout.dataDir());
        publish(waiting);
    }

    private void replaceWal(RestorePaths.Wal wal) throws IOException, EnvironmentException {
        // Once the staged WAL is gone, the file of that name in the WAL directory is the new one.
        if (exists(wal.staged())) {
            archiveWal(wal);
            steps.at(CrashPoint.PUBLISH_WAL).rename(wal.staged(), wal.published());
            steps.at(CrashPoint.SYNC_PUBLISHED).syncDirectory(wal.dir());
            steps.disk().syncDirectory(wal.work().staging(layout.token()));
        }
        if (!exists(wal.published())) {
            throw new EnvironmentException(
                    Reason.DISK_FAILED,
                    wal.dir() + ": the WAL " + RestoredWal.FILE_NAME + " of an interrupted restore is missing, so "
                            + layout.member()
                            + " cannot be completed; is this the same volume? If it is lost, delete the file "
                            + layout.member() + " and restore again");
        }
    }

    private void archiveWal(RestorePaths.Wal wal) throws IOException {
        for (String name : steps.disk().list(wal.dir())) {
            if (DataDirectoryState.isWal(name)) {
                createDirectory(wal.archive(), wal.work());
                steps.at(CrashPoint.ARCHIVE_WAL)
                        .rename(wal.dir().resolve(name), wal.archive().resolve(name));
            }
        }
        if (exists(wal.archive())) {
            steps.at(CrashPoint.SYNC_PUBLISHED).syncDirectory(wal.archive());
        }
        steps.at(CrashPoint.SYNC_PUBLISHED).syncDirectory(wal.dir());
    }

    /** Durably creates a directory in {@code .rekindle} if it is missing. */
    void createDirectory(Path directory, WorkDirectory work) throws IOException {
        if (!exists(directory)) {
            steps.at(CrashPoint.CREATE_ARCHIVE).createDirectory(directory, 0700);
            steps.disk().syncDirectory(work.path());
        }
    }

    /** Syncs the destination directory first, so that the data survives a crash between the two syncs. */
    void syncBoth(Path destination, Path source) throws IOException {
        steps.at(CrashPoint.SYNC_PUBLISHED).syncDirectory(destination);
        steps.at(CrashPoint.SYNC_PUBLISHED).syncDirectory(source);
    }

    private static Path parent(Path path) {
        return Objects.requireNonNull(path.getParent());
    }

    private boolean exists(Path path) throws IOException {
        Optional<DiskEntry> entry = steps.disk().stat(path);
        return entry.isPresent();
    }
}
