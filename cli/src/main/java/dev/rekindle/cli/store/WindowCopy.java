package dev.rekindle.cli.store;

import dev.rekindle.repository.mirror.Mirror;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.copy.BackupCopy;
import dev.rekindle.repository.copy.CopyRequest;
import dev.rekindle.repository.copy.CopyResult;
import dev.rekindle.repository.copy.CopySignature;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogCopy;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.LogRetention;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.log.SegmentRun;
import dev.rekindle.source.BackupFinder;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Copies a change log with the backups that its window needs. What the destination already has is skipped. */
final class WindowCopy {
    private static final Duration WHOLE_LOG = Duration.ofDays(36_500);

    private final ChangeLog target;
    private final LogIndex source;
    private final CopySignature signature;

    /** Refuses a destination that has the log of another etcd. */
    WindowCopy(BackupFinder.OpenBackup newest, ObjectStore destination, CopySignature signature)
            throws IOException, CommandFailedException {
        this.source = LogIndex.read(
                new ChangeLog(newest.store(), BackupKeys.directoryOf(newest.key()), signature.checkedBy(), List.of()));
        this.target = new ChangeLog(destination, ObjectPrefix.ROOT);
        this.signature = signature;
        List<SegmentRun> present = LogIndex.of(target, List.of()).runs();
        if (!present.isEmpty()
                && source.runs().stream()
                        .noneMatch(run -> run.last()
                                .clusterId()
                                .equals(present.getLast().last().clusterId()))) {
            throw ErrorReport.of(
                            ExitCode.TARGET,
                            "TargetNotEmpty",
                            target.location() + " has the change log of another cluster; copy to another directory")
                    .asException();
        }
    }

    /** Returns whether the destination has a backup. */
    boolean hasCopy(CatalogueEntry backup) throws IOException {
        return new CatalogueReader(target.store(), Optional.empty())
                .readOne(new ObjectKey(backup.key().name()))
                .filter(copy -> copy.verified() && sha256(copy).equals(sha256(backup)))
                .isPresent();
    }

    private static String sha256(CatalogueEntry backup) {
        return backup.state().readManifest().orElseThrow().object().sha256();
    }

    LogCopy.Result run(Console console) throws IOException {
        for (RestoreWindow.Range range : source.window().ranges()) {
            CatalogueEntry base = source.resolve(
                            new RestorePoint.AtRevision(range.firstRevision(), Optional.of(range.timeline())))
                    .base();
            if (!hasCopy(base)) {
                console.note("copying " + base.key().name() + ", which the change log needs");
                CopyResult _ = new BackupCopy(source.log().store(), target.store(), _ -> {})
                        .run(new CopyRequest(
                                new BackupKeys(
                                        base.key(),
                                        base.manifest().orElseThrow().key()),
                                BackupKeys.ofObject(new ObjectKey(base.key().name())),
                                signature));
            }
        }
        LogCopy.Result result = Mirror.of(source.log(), target, signature, _ -> false, false).copyChanges(source, LogIndex.read(target));
        // The pins keep a prune of the copies from deleting the bases.
        new LogRetention(
                        LogRetention.plan(LogIndex.read(target), Instant.now(), WHOLE_LOG)
                                .bases(),
                        List.of())
                .apply(target);
        return result;
    }
}
