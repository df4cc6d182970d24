package dev.rekindle.localize.datadir;

import dev.rekindle.localize.disk.Disk;
import dev.rekindle.localize.disk.DiskEntry;
import dev.rekindle.localize.disk.DiskLock;
import dev.rekindle.localize.failure.EnvironmentException;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.request.Progress;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Allows one restore at a time per data directory. Others wait until they time out. */
public final class DataDirectoryLock {
    private static final Duration POLL = Duration.ofMillis(50);

    private final DiskSteps steps;
    private final RestorePaths layout;
    private final Progress progress;

    /** The data directory and its parents, if this run created them, outermost first. */
    private final List<Path> created = new ArrayList<>();

    public DataDirectoryLock(DiskSteps steps, RestorePaths layout, Progress progress) {
        this.steps = steps;
        this.layout = layout;
        this.progress = progress;
    }

    /**
     * Acquires the lock, creating the data directory and {@code .rekindle} if they are missing. The caller closes it.
     */
    public DiskLock acquire(Duration timeout) throws RestoreException, IOException, InterruptedException {
        requireReachable();
        long deadline = System.nanoTime() + timeout.toNanos();
        boolean waiting = false;
        while (true) {
            Optional<DiskLock> lock = tryAcquire();
            if (lock.isPresent()) {
                return lock.get();
            }
            if (!waiting) {
                progress.notice(layout.dataDir() + ": another restore is running here; waiting up to "
                        + timeout.toSeconds() + " s");
                waiting = true;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new EnvironmentException(
                        Reason.RESTORE_IN_PROGRESS,
                        layout.dataDir() + ": another restore has locked this data directory for " + timeout.toSeconds()
                                + " s; wait for it to finish, then run again");
            }
            Thread.sleep(POLL);
        }
    }

    /**
     * Rejects unusable paths. A dangling link would otherwise look like a directory that is deleted before every
     * attempt.
     */
    private void requireReachable() throws IOException, EnvironmentException, UsageException {
        requireDirectory(layout.dataDir(), "data directory");
        if (layout.walDir().isPresent()) {
            requireDirectory(layout.walDir().get(), "WAL directory");
        }
        Optional<DiskEntry> entry = steps.disk().stat(layout.dataDir());
        if (entry.isPresent() && entry.get().kind() == DiskEntry.Kind.OTHER) {
            try {
                List<String> _ = steps.disk().list(layout.dataDir());
            } catch (NoSuchFileException _) {
                throw new EnvironmentException(
                        Reason.DISK_FAILED,
                        layout.dataDir()
                                + ": is a symbolic link to something that does not exist; create or mount its target,"
                                + " or specify the directory itself");
            }
        }
    }

    private void requireDirectory(Path path, String name) throws IOException, UsageException {
        Optional<DiskEntry> entry = steps.disk().stat(path);
        if (entry.isPresent() && entry.get().kind() == DiskEntry.Kind.FILE) {
            throw new UsageException(path + ": is a file and cannot be the " + name + "; specify another path");
        }
    }

    private Optional<DiskLock> tryAcquire() throws IOException {
        WorkDirectory work = layout.work();
        try {
            createDirectories(layout.dataDir(), CrashPoint.CREATE_DATA_DIRECTORY);
            createDirectories(work.path(), CrashPoint.CREATE_WORK_DIRECTORY);
            return steps.at(CrashPoint.ACQUIRE_LOCK).tryLock(work.lock());
        } catch (NoSuchFileException | FileAlreadyExistsException e) {
            // Race: the previous holder deleted the empty directory, or another process created it. Retry.
            return Optional.empty();
        }
    }

    /** Creates a directory and its missing parents, and syncs the parent of each. */
    private void createDirectories(Path directory, CrashPoint point) throws IOException {
        Disk disk = steps.disk();
        Optional<DiskEntry> entry = disk.stat(directory);
        Path parent = directory.getParent();
        if (entry.isPresent() || parent == null) {
            return;
        }
        createDirectories(parent, point);
        steps.at(point).createDirectory(directory, 0700);
        if (point == CrashPoint.CREATE_DATA_DIRECTORY) {
            created.add(directory);
        }
        disk.syncDirectory(parent);
    }

    /** Returns the data directory and its parents, as far as this run created them, outermost first. */
    public List<Path> created() {
        return List.copyOf(created);
    }

    /** Deletes the lock file while it is held, and {@code .rekindle} if that leaves it empty. */
    public void remove() throws IOException {
        steps.at(CrashPoint.DELETE_LOCK).deleteTree(layout.work().lock());
        if (steps.at(CrashPoint.DELETE_EMPTY).deleteIfEmpty(layout.work().path())) {
            steps.disk().syncDirectory(layout.dataDir());
        }
    }

    /** Deletes the directories that this run created, if they are empty. Call after {@link #remove}. */
    public void deleteCreatedDirectories() throws IOException {
        for (Path directory : created.reversed()) {
            if (!steps.at(CrashPoint.DELETE_EMPTY).deleteIfEmpty(directory)) {
                return;
            }
            Path parent = directory.getParent();
            if (parent != null) {
                steps.disk().syncDirectory(parent);
            }
        }
    }
}
