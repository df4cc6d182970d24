package dev.rekindle.localize.datadir;

import dev.rekindle.common.json.JsonException;
import dev.rekindle.localize.disk.Disk;
import dev.rekindle.localize.disk.DiskEntry;
import dev.rekindle.localize.failure.EnvironmentException;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.TargetRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Recovers a target from an interrupted restore, to the state either before or after that restore. If publishing had
 * started, it is completed, because the data was verified and durable by then. Otherwise the staged data is deleted.
 * Runs under the lock.
 */
public final class InterruptedRestoreRecovery {
    private final DiskSteps steps;
    private final Disk disk;
    private final RestorePaths layout;

    public InterruptedRestoreRecovery(DiskSteps steps, RestorePaths layout) {
        this.steps = steps;
        this.disk = steps.disk();
        this.layout = layout;
    }

    /** Recovers from all earlier runs, regardless of token. No staging directory remains afterwards. */
    public void recover() throws IOException, EnvironmentException, TargetRefusedException {
        Optional<DiskEntry> member = disk.stat(layout.member());
        if (member.isPresent() && member.get().kind() == DiskEntry.Kind.FILE) {
            BootBlocker blocker = readBlocker();
            new AtomicSwap(steps, layoutOf(blocker)).completeWhileBlocked(blocker.then());
        } else if (member.isEmpty()) {
            completeMoves();
        }
        deleteLeftovers(layout.work());
        Optional<WorkDirectory> beside = WorkDirectory.beside(layout.dataDir());
        if (beside.isPresent()) {
            deleteLeftovers(beside.get());
        }
        if (layout.wal().isPresent()) {
            deleteLeftovers(layout.wal().get().work());
        }
    }

    /** Uses this run's paths, because the mount points may have changed. The blocker's path is only for messages. */
    private RestorePaths layoutOf(BootBlocker blocker) throws TargetRefusedException, IOException {
        if (blocker.walDir().isEmpty()) {
            return RestorePaths.find(layout.dataDir(), Optional.empty(), blocker.token(), disk);
        }
        if (layout.walDir().isEmpty()) {
            throw new TargetRefusedException(
                    Reason.TARGET_NOT_EMPTY,
                    layout.dataDir() + ": restore " + blocker.token()
                            + " was interrupted while changing this directory and the " + "WAL directory "
                            + blocker.walDir().get() + "; run with that WAL directory to complete it",
                    "wal-dir " + blocker.walDir().get(),
                    "none");
        }
        return layout.withToken(blocker.token(), disk);
    }

    private BootBlocker readBlocker() throws IOException, TargetRefusedException {
        try {
            return BootBlocker.parse(disk.read(layout.member(), BootBlocker.MAX_BYTES));
        } catch (JsonException _) {
            throw new TargetRefusedException(
                    Reason.TARGET_NOT_EMPTY,
                    layout.member() + ": is a file that Rekindle did not create; move it away",
                    "a directory, or nothing",
                    "a file");
        }
    }

    /** Completes any earlier run that moved the member away but did not put the new one in place. */
    private void completeMoves() throws IOException, EnvironmentException, TargetRefusedException {
        for (String name : namesIn(layout.work())) {
            if (WorkDirectory.isStaging(name)) {
                completeMoves(layout.withToken(WorkDirectory.token(name), disk));
            }
        }
    }

    private void completeMoves(RestorePaths other) throws IOException, EnvironmentException, TargetRefusedException {
        boolean archived =
                disk.stat(other.archivedMember()).filter(DiskEntry::isDirectory).isPresent()
                        && !hasReceipt(other.archivedMember(), other.token());
        Optional<BootBlocker> blocker = stagedBlocker(other);
        if (blocker.isPresent()) {
            RestorePaths paths = layoutOf(blocker.get());
            if (archived || walHasMoved(paths, blocker.get())) {
                AtomicSwap swap = new AtomicSwap(steps, paths);
                swap.publish(paths.stagedBlocker());
                swap.completeWhileBlocked(blocker.get().then());
            }
        } else if (archived && hasReceipt(other.stagedMember(), other.token())) {
            new AtomicSwap(steps, other).publish(other.stagedMember());
        }
    }

    /** Detects a run that removed the blocker but did not publish the member. Possible only without atomic exchange. */
    private boolean walHasMoved(RestorePaths paths, BootBlocker blocker) throws IOException {
        return blocker.then() == BootBlocker.Successor.MEMBER
                && hasReceipt(paths.stagedMember(), paths.token())
                && paths.wal().isPresent()
                && disk.stat(paths.wal().get().staged()).isEmpty();
    }

    private Optional<BootBlocker> stagedBlocker(RestorePaths other) throws IOException {
        if (disk.stat(other.stagedBlocker()).isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(BootBlocker.parse(disk.read(other.stagedBlocker(), BootBlocker.MAX_BYTES)));
        } catch (JsonException _) {
            // The file is partly written, so nothing was moved yet.
            return Optional.empty();
        }
    }

    private boolean hasReceipt(Path member, String token) throws IOException {
        return DataDirectoryState.receipt(disk, member)
                .filter(receipt -> receipt.token().equals(token))
                .isPresent();
    }

    private void deleteLeftovers(WorkDirectory work) throws IOException {
        for (String name : namesIn(work)) {
            Path path = work.path().resolve(name);
            if (WorkDirectory.isStaging(name)) {
                steps.at(CrashPoint.DELETE_LEFTOVER).deleteTree(path);
            } else if (WorkDirectory.isArchive(name)) {
                deleteUnpublishedMember(path, WorkDirectory.token(name));
            } else if (WorkDirectory.isRolledBack(name)) {
                deleteUnusedBlocker(path);
            } else if (WorkDirectory.isReturning(name)) {
                // Files are in here only while a boot blocker is in place, and that rollback was completed above.
                steps.at(CrashPoint.DELETE_EMPTY).deleteIfEmpty(path);
            }
        }
    }

    /**
     * Deletes new data that was moved to the archive path but never exchanged. Such data has the archive's own token,
     * which old data cannot have.
     */
    private void deleteUnpublishedMember(Path archive, String token) throws IOException {
        Path member = archive.resolve("member");
        Optional<DiskEntry> entry = disk.stat(member);
        boolean blocker = entry.isPresent() && entry.get().kind() == DiskEntry.Kind.FILE;
        if (blocker || hasReceipt(member, token)) {
            steps.at(CrashPoint.DELETE_LEFTOVER).deleteTree(member);
        }
        steps.at(CrashPoint.DELETE_EMPTY).deleteIfEmpty(archive);
    }

    /**
     * Deletes a blocker that was moved to the rolled-back path but never exchanged. The restored member is still in
     * place.
     */
    private void deleteUnusedBlocker(Path rolledBack) throws IOException {
        Path member = rolledBack.resolve("member");
        if (disk.stat(member)
                .filter(entry -> entry.kind() == DiskEntry.Kind.FILE)
                .isPresent()) {
            steps.at(CrashPoint.DELETE_LEFTOVER).deleteTree(member);
        }
        steps.at(CrashPoint.DELETE_EMPTY).deleteIfEmpty(rolledBack);
    }

    private List<String> namesIn(WorkDirectory work) throws IOException {
        return disk.stat(work.path()).isPresent() ? disk.list(work.path()) : List.of();
    }
}
