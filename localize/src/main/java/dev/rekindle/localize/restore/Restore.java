package dev.rekindle.localize.restore;

import dev.rekindle.localize.datadir.CrashHook;
import dev.rekindle.localize.datadir.CrashPoint;
import dev.rekindle.localize.datadir.DataDirectoryLock;
import dev.rekindle.localize.datadir.DataDirectoryState;
import dev.rekindle.localize.datadir.DiskSteps;
import dev.rekindle.localize.datadir.InterruptedRestoreRecovery;
import dev.rekindle.localize.datadir.OwnerRules;
import dev.rekindle.localize.datadir.RestorePaths;
import dev.rekindle.localize.datadir.StagingArea;
import dev.rekindle.localize.datadir.TargetCheck;
import dev.rekindle.localize.disk.Disk;
import dev.rekindle.localize.disk.DiskLock;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.request.Content;
import dev.rekindle.localize.request.Progress;
import dev.rekindle.localize.request.RestoreRequest;
import dev.rekindle.localize.request.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Restores one member: recovers from an interrupted run, checks existing data, stages and verifies the new member, and
 * publishes it with one rename. If killed at any point, it leaves the old state or the new one, and the next run
 * completes or starts over.
 */
public final class Restore {
    private final RestorePaths layout;
    private final Target target;
    private final Content content;
    private final DiskSteps steps;
    private final StepTimingProgress progress;
    private final Options options;

    /**
     * Settings that tests override.
     *
     * @param hook called before each disk change
     * @param shape buffer sizes of the pipeline
     * @param lockTimeout how long to wait for another restore on the same data directory
     */
    record Options(CrashHook hook, PipelineSizes shape, Duration lockTimeout, RestoredData.Use use) {
        static final Options DEFAULT =
                new Options(CrashHook.NONE, PipelineSizes.DEFAULT, Duration.ofMinutes(2), RestoredData.Use.SERVED);

        /** Returns a copy that also computes the HashKV of the restored data. */
        Options withComparison() {
            return new Options(hook, shape, lockTimeout, RestoredData.Use.COMPARED);
        }
    }

    Restore(RestoreRequest request, Disk disk, Progress progress, Options options) throws IOException {
        this.layout = RestorePaths.find(request.target(), request.token(), disk);
        this.target = request.target();
        this.content = request.content();
        this.steps = new DiskSteps(disk, options.hook());
        this.progress = new StepTimingProgress(progress);
        this.options = options;
    }

    /**
     * Runs a restore to completion. If this throws, either the old data is unchanged or the next run of the same
     * request completes the restore.
     *
     * @throws RestoreException for a known reason; {@link dev.rekindle.localize.failure.Failure#of} classifies it
     * @throws IOException if the disk fails, or (SnapshotCorruptException) if the snapshot is invalid
     */
    public static RestoreResult run(RestoreRequest request, Disk disk, Progress progress)
            throws RestoreException, IOException, InterruptedException {
        return run(request, disk, progress, TargetCheck.NONE);
    }

    /** Runs a restore if the caller's check also accepts the target. */
    public static RestoreResult run(RestoreRequest request, Disk disk, Progress progress, TargetCheck check)
            throws RestoreException, IOException, InterruptedException {
        return new Restore(request, disk, progress, Options.DEFAULT).run(check);
    }

    /** Runs a restore whose result includes the HashKV that etcd will return. */
    public static RestoreResult runForComparison(RestoreRequest request, Disk disk, Progress progress)
            throws RestoreException, IOException, InterruptedException {
        return new Restore(request, disk, progress, Options.DEFAULT.withComparison()).run();
    }

    /**
     * Returns the result of {@link #run} if the target has this restore's receipt or marker and needs no recovery;
     * otherwise empty.
     */
    public static Optional<RestoreResult> done(String token, Target target, Disk disk) throws IOException {
        return done(new DataDirectoryState(disk, RestorePaths.find(target, token, disk)));
    }

    private static Optional<RestoreResult> done(DataDirectoryState state) throws IOException {
        return state.hasToken() && !state.needsRecovery()
                ? Optional.of(new RestoreResult.AlreadyDone(state.archive(), state.restoredHashKv()))
                : Optional.empty();
    }

    RestoreResult run() throws RestoreException, IOException, InterruptedException {
        return run(TargetCheck.NONE);
    }

    private RestoreResult run(TargetCheck check) throws RestoreException, IOException, InterruptedException {
        progress.entered(Progress.Step.INSPECT);
        DataDirectoryState state = new DataDirectoryState(steps.disk(), layout);
        Optional<RestoreResult> done = done(state);
        if (done.isPresent()) {
            return done.get();
        }
        Replacement replacement = replacement();
        DataDirectoryLock lock = new DataDirectoryLock(steps, layout, progress);
        try (DiskLock _ = lock.acquire(options.lockTimeout())) {
            new InterruptedRestoreRecovery(steps, layout).recover();
            RestoreResult result = state.hasToken() ? alreadyDone(state) : replace(replacement, state, lock, check);
            cleanUp(lock);
            return result;
        }
    }

    private Replacement replacement() throws UsageException {
        return switch (content) {
            case Content.FromSnapshot snapshot ->
                new MemberReplacement(steps, layout, snapshot, snapshot.member().identify(), options.use());
            case Content.Nothing _ -> new EmptyReplacement(steps, layout);
        };
    }

    private RestoreResult alreadyDone(DataDirectoryState state) throws IOException {
        // An interrupted run published the member, but may not have synced the directory.
        steps.at(CrashPoint.SYNC_PUBLISHED).syncDirectory(layout.dataDir());
        return new RestoreResult.AlreadyDone(state.archive(), state.restoredHashKv());
    }

    private RestoreResult replace(
            Replacement replacement, DataDirectoryState state, DataDirectoryLock lock, TargetCheck check)
            throws RestoreException, IOException, InterruptedException {
        Optional<Path> archive;
        try {
            if (!check.stopsEtcd()) {
                Optional<Path> _ = state.checkExistingData(target.existingData());
            }
            check.run();
            OwnerRules owner = new StagingArea(steps, layout).create(target.ownership(), lock.created(), progress);
            replacement.stage(owner, progress, options.shape());
            check.staged(layout.stagedMember().resolve("snap/db"));

            // Staging can take minutes, in which systemd or the kubelet may have started etcd.
            archive = state.checkExistingData(target.existingData());
        } catch (RestoreException | IOException | InterruptedException | RuntimeException e) {
            undo(lock, e);
            throw e;
        }
        progress.entered(Progress.Step.PUBLISH);
        // From here on a failure is not undone: the next run recovers from it.
        replacement.publish();
        return replacement.result(archive, progress.stop());
    }

    private void undo(DataDirectoryLock lock, Exception cause) {
        try {
            new StagingArea(steps, layout).delete();
            lock.remove();
            lock.deleteCreatedDirectories();
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    /** Cleans up after a completed restore. The next run retries whatever fails here. */
    private void cleanUp(DataDirectoryLock lock) {
        try {
            new StagingArea(steps, layout).delete();
            new StagingArea(steps, layout).deleteOldMarkers(content);
            lock.remove();
        } catch (IOException e) {
            progress.notice(
                    layout.work().path() + ": could not be cleaned up (" + e.getMessage() + "); this is harmless");
        }
    }
}
