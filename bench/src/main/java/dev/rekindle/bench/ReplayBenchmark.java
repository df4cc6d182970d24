package dev.rekindle.bench;

import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.HashKvAnswer;
import dev.rekindle.etcd.KvOperation;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.objectstore.file.FileStoreOptions;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.snapshot.HashKv;
import io.etcd.jetcd.api.KeyValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/** Builds a snapshot from a log, beside sending a sample of the same changes through etcd. */
record ReplayBenchmark(BenchmarkRunner runner, Programs programs, Workspace workspace, Path snapshot) {
    private static final int MAX_SENT = 50_000;

    void run(int changes) throws IOException, InterruptedException {
        Path backups = Files.createDirectory(workspace.root().resolve("replay"));
        workspace.emptyVolume();
        Programs.restoreFile(programs.rekindle(), snapshot, workspace.data()).run();
        try (FileStore store = FileStore.open(backups, FileStoreOptions.DEFAULTS, InstantSource.system())) {
            GeneratedLog log;
            try (var _ = LiveEtcd.start(programs.etcd(), workspace.data(), "--unsafe-no-fsync")) {
                programs.backUp(backups.toUri().toString()).run();
                log = new GeneratedLog(new ChangeLog(store, ObjectPrefix.ROOT));
                sendSample(log, Math.min(changes, MAX_SENT));
            }
            build(Step.BUILD, log, changes, backups);
            build(Step.BUILD_TENFOLD, log, 10L * changes, backups);
        } finally {
            Invocation.of("rm", "-rf", backups).run();
        }
    }

    /** Sends one transaction per revision. etcd's hash becomes a checkpoint, so a build fails unless both sides agree. */
    private void sendSample(GeneratedLog log, int count) throws IOException {
        try (EtcdConnection etcd = LiveEtcd.connect()) {
            int warmUp = count / 5;
            long start = 0;
            for (int i = 0; i < count; i++) {
                if (i == warmUp) {
                    start = System.nanoTime();
                }
                KeyValue change = log.change(i);
                etcd.kv().apply(List.of(new KvOperation.Put(change.getKey(), change.getValue(), 0)));
            }
            runner.record(Step.LIVE_REPLAY, (System.nanoTime() - start) / 1e9);
            runner.addToLast(Metric.CHANGES, count - warmUp);
            HashKvAnswer hash = etcd.maintenance().hashKv(log.revision(count - 1), Duration.ofMinutes(10));
            log.extend(count, List.of(new HashKv(hash.hash(), log.revision(count - 1), hash.compactRevision())));
        }
    }

    private void build(Step step, GeneratedLog log, long changes, Path backups)
            throws IOException, InterruptedException {
        log.extend(changes, List.of());
        workspace.emptyVolume();
        runner.measure(step, snapshot, programs.build(backups, workspace.copy()));
        runner.addToLast(Metric.CHANGES, (double) changes);
    }
}
