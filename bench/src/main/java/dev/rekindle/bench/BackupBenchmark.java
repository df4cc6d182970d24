package dev.rekindle.bench;

import java.io.IOException;
import java.nio.file.Path;

/** Compares backups of a live etcd: to a file in every round, and to S3 once. */
record BackupBenchmark(BenchmarkRunner runner, Programs programs, Workspace workspace, S3Server server, Path snapshot) {
    private static final String PREFIX = "new/";

    void run(int rounds) throws IOException, InterruptedException {
        workspace.emptyVolume();
        Programs.restoreFile(programs.rekindle(), snapshot, data()).run();
        try (var _ = LiveEtcd.start(programs.etcd(), data())) {
            runner.alternate(1, () -> {
                PageCache.load(data());
                toStore(Step.BACKUP_TLS, programs.backUp(server.url(PREFIX)));
            });
            runner.alternate(
                    rounds,
                    () -> save(Step.ETCDCTL_SAVE, programs.etcd().resolve("etcdctl")),
                    () -> save(Step.SAVE, programs.rekindle()));
        }
        Invocation.of("rm", "-rf", data()).run();
        Invocation.of("sync", "--file-system", workspace.root()).run();
        PageCache.load(workspace.copy());
        toStore(Step.UPLOAD_TLS, programs.upload(workspace.copy(), server, PREFIX + "snapshot.db"));
    }

    private void save(Step step, Path program) throws IOException, InterruptedException {
        PageCache.load(data());
        runner.measure(
                step,
                snapshot,
                Invocation.of(program, "snapshot", "save", "--endpoints", LiveEtcd.ENDPOINT, workspace.copy()));
    }

    private void toStore(Step step, Invocation command) throws IOException, InterruptedException {
        runner.measure(step, snapshot, command);
        Invocation.of("rm", "-rf", server.files(PREFIX)).run();
    }

    private Path data() {
        return workspace.root().resolve("live");
    }
}
