package dev.rekindle.cli.keep;

import dev.rekindle.backup.BackupEvent;
import dev.rekindle.backup.BackupPipeline;
import dev.rekindle.backup.BackupRequest;
import dev.rekindle.backup.BackupResult;
import dev.rekindle.backup.keep.KeepPlan;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.OutputClosedException;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.retention.PruneJob;
import dev.rekindle.repository.retention.RetentionPolicy;
import dev.rekindle.source.Stores;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Makes room, takes one backup and runs retention. */
record KeepRun(
        KeepTask task,
        AgentLink agent,
        KeepRecorder recorder,
        PruneJob pruneJob,
        KeepLog log,
        Console console,
        InstantSource clock) {
    /** Takes the backup that an EtcdBackup requests, or else the scheduled one. */
    void run(Optional<KeepPlan.Request> requested) throws Exception {
        KeepSource.SourceState source = task.source().inspect();
        try (ObjectStore store = Stores.openDirectory(task.url(), console)) {
            try (var lock = new SnapshotLock(task.source())) {
                agent.running(Optional.of(clock.instant()
                        .plus(request(requested).options().stream().deadline())));
                makeRoom(store, source.databaseSize());
                if (task.isControlPlane() && source.slot().members() > 1) {
                    lock.acquire(source);
                }
                BackupResult result = new BackupPipeline(
                                store, task.backupOptions().signer(), this::onEvent, clock)
                        .run(task.backupOptions().withHistory(request(requested), console));
                log.backedUp(task.url().resolve("").toString(), result);
            } finally {
                agent.running(Optional.empty());
            }
            prune(store);
        }
    }

    private BackupRequest request(Optional<KeepPlan.Request> requested) throws CommandFailedException, IOException {
        Instant now = clock.instant();
        BackupRequest flags = task.backupOptions().request(task.job(), now);
        if (requested.isEmpty()) {
            return agent.schedule()
                    .map(schedule -> flags.with(schedule.options().applyTo(flags.options())))
                    .orElse(flags);
        }
        KeepPlan.Request request = requested.get();
        return new BackupRequest(
                flags.endpoints(),
                flags.connection(),
                BackupKeys.named(ObjectPrefix.ROOT, request.name(), now)
                        .encoded(flags.options().encoding()),
                request.options().applyTo(flags.options()),
                new Manifest.Subject(
                        Optional.of(request.name()),
                        Optional.of(ControlPlaneNames.NAMESPACE),
                        Optional.of(request.uid()),
                        Optional.of(ControlPlaneNames.ETCD),
                        Optional.empty()),
                flags.tool());
    }

    private void makeRoom(ObjectStore store, long bytes) throws CommandFailedException, IOException {
        FreeSpaceCheck space = task.freeSpace();
        if (!space.hasSpaceFor(bytes)) {
            // This pass precedes the backup that would publish an undo, and must keep the last backup before that
            // restore.
            pruneJob.setUnpublished(task.backupOptions().knownHistory(console));
            log.retentionDone(pruneJob.run(store, catalogue(store), retention()));
        }
        if (task.isControlPlane() && !space.hasSpaceFor(bytes)) {
            log.madeRoom(pruneJob.makeRoom(store, catalogue(store), retention(), space.missing(bytes)));
        }
        if (!space.hasSpaceFor(bytes)) {
            throw space.shortage(bytes).asException();
        }
    }

    private RetentionPolicy retention() {
        return agent.schedule().map(KeepPlan.Schedule::retention).orElse(task.retention());
    }

    private Catalogue catalogue(ObjectStore store) throws IOException {
        return new CatalogueReader(store, task.verifier()).read(ObjectPrefix.ROOT);
    }

    private void onEvent(BackupEvent event) {
        if (event instanceof BackupEvent.Retrying(var member, String reason)) {
            console.note("note: " + member.member().label() + ": " + reason + "; trying another member");
        }
    }

    /** Runs retention. A failure here does not fail the backup. */
    private void prune(ObjectStore store) throws IOException {
        try {
            recorder.backupCompleted(store);
            pruneJob.setUnpublished(List.of());
            log.retentionDone(pruneJob.run(store, catalogue(store), retention()));
            pruneJob.sweep(store);
        } catch (OutputClosedException e) {
            throw e;
        } catch (IOException e) {
            ErrorReport error = ErrorReports.of(e);
            if (error.isInterruption()) {
                throw e;
            }
            log.retentionFailed(error);
        }
    }
}
