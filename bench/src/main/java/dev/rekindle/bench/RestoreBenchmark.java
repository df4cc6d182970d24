package dev.rekindle.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Compares warm restores from a file and from S3. Each step is timed on its own, so that several figures share it. */
record RestoreBenchmark(
        BenchmarkRunner runner, Programs programs, Workspace workspace, StoredBackups backups, Path snapshot) {
    void run(int rounds, InitContainer localize) throws IOException, InterruptedException {
        String key = backups.provide(snapshot);
        runner.alternate(
                rounds,
                () -> fromFile(
                        Step.COPY,
                        Invocation.of("cp", snapshot, workspace.copy()).thenSync(workspace.copy())),
                () -> restoreFile(Step.RESTORE_FILE, programs.rekindle()),
                () -> recoverWithStockTools(key),
                () -> {
                    restoreObject(Step.RESTORE_TLS, programs.rekindle(), backups.tls(), key);
                    startEtcd(Step.FIRST_WRITE);
                },
                () -> restoreInContainer(localize, key),
                () -> fromStore(
                        Step.DOWNLOAD_HTTP,
                        key,
                        programs.download(backups.http(), key, workspace.copy()).thenSync(workspace.copy())),
                () -> restoreObject(Step.RESTORE_HTTP, programs.rekindle(), backups.http(), key));
    }

    /** Runs the init container, the download and etcdutl once each. */
    void runOthers(InitContainer localize) throws IOException, InterruptedException {
        String key = backups.provide(snapshot);
        runner.alternate(
                1,
                () -> restoreInContainer(localize, key),
                () -> fromStore(Step.DOWNLOAD_TLS, key, programs.download(backups.tls(), key, workspace.copy())),
                () -> restoreFile(Step.ETCDUTL_RESTORE, programs.etcdutl()));
    }

    /** Runs one build's restores once, without the other tools. */
    void runAlone(Path build, Step file, Step object) throws IOException, InterruptedException {
        String key = backups.provide(snapshot);
        runner.alternate(1, () -> restoreFile(file, build), () -> restoreObject(object, build, backups.tls(), key));
    }

    private void recoverWithStockTools(String key) throws IOException, InterruptedException {
        Path download = workspace.copy();
        evictIfLarge(snapshot);
        fromStore(Step.DOWNLOAD_TLS, key, programs.download(backups.tls(), key, download));
        runner.measure(Step.SYNC_TLS, snapshot, Invocation.of("sync", download));
        evictIfLarge(backups.tls().files(key));
        PageCache.load(download);
        runner.measure(
                Step.ETCDUTL_RESTORE, snapshot, Programs.restoreFile(programs.etcdutl(), download, workspace.data()));
        startEtcd(Step.ETCDUTL_FIRST_WRITE);
    }

    /** The stock tools' turn involves four copies. The idle ones must not push the others out of memory. */
    private void evictIfLarge(Path idle) throws IOException, InterruptedException {
        if (5 * Files.size(snapshot) > Machine.memoryBytes()) {
            PageCache.evict(idle);
        }
    }

    private void restoreFile(Step step, Path build) throws IOException, InterruptedException {
        fromFile(step, Programs.restoreFile(build, snapshot, workspace.data()));
    }

    private void restoreObject(Step step, Path build, S3Server server, String key)
            throws IOException, InterruptedException {
        fromStore(step, key, Programs.restoreObject(build, server.url(key), workspace.data()));
    }

    private void restoreInContainer(InitContainer localize, String key) throws IOException, InterruptedException {
        fromStore(Step.LOCALIZE_RESTORE, key, localize.restore(backups.tls(), key));
        localize.deleteData();
    }

    private void fromFile(Step step, Invocation command) throws IOException, InterruptedException {
        PageCache.load(snapshot);
        runner.measure(step, snapshot, command);
    }

    private void fromStore(Step step, String key, Invocation command) throws IOException, InterruptedException {
        PageCache.load(backups.tls().files(key));
        runner.measure(step, snapshot, command);
    }

    private void startEtcd(Step step) throws IOException, InterruptedException {
        try (var etcd = LiveEtcd.start(programs.etcd(), workspace.data())) {
            runner.record(step, etcd.secondsToFirstWrite());
        }
    }
}
