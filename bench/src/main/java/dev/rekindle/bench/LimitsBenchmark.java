package dev.rekindle.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Measures with a slow store, a slow disk, little memory, or nothing in the page cache. */
record LimitsBenchmark(BenchmarkRunner runner, Programs programs, Workspace workspace, Optional<Path> before) {
    private static final long STORE_BYTES_PER_SECOND = 50_000_000;
    private static final long DISK_BYTES_PER_SECOND = 100_000_000;
    private static final long MAX_MEMORY_BYTES = 512L << 20;

    private interface Scenario {
        void run(Step step, Path program) throws IOException, InterruptedException;
    }

    void slowStore(StoredBackups backups, Path snapshot) throws IOException, InterruptedException {
        String key = backups.provide(snapshot);
        LoopbackThrottle.enable(STORE_BYTES_PER_SECOND);
        try {
            compareBuilds(Step.SLOW_STORE, Step.SLOW_STORE_BEFORE, (step, build) -> {
                PageCache.load(backups.tls().files(key));
                runner.measure(
                        step,
                        snapshot,
                        Programs.restoreObject(build, backups.tls().url(key), workspace.data()));
            });
        } finally {
            LoopbackThrottle.disable();
        }
    }

    void slowDisk(Path snapshot) throws IOException, InterruptedException {
        Path tmpfs = Files.createDirectories(workspace.root().resolve("tmpfs"));
        Invocation.of("mount", "-t", "tmpfs", "none", tmpfs).run();
        try (var group = Cgroup.limitWrites(workspace.root(), DISK_BYTES_PER_SECOND)) {
            Path source = Files.copy(snapshot, tmpfs.resolve("snapshot.db"));
            compareBuilds(
                    Step.SLOW_DISK,
                    Step.SLOW_DISK_BEFORE,
                    (step, build) -> runner.measure(step, source, group.confine(restore(build, source))));
        } finally {
            Invocation.of("umount", tmpfs).run();
        }
    }

    void littleMemory(Path snapshot) throws IOException, InterruptedException {
        compareBuilds(Step.CONFINED, Step.CONFINED_BEFORE, (step, build) -> measureConfined(step, build, snapshot));
    }

    void cold(Path snapshot) throws IOException, InterruptedException {
        compareWithEtcdutl(
                Step.RESTORE_FILE,
                Step.ETCDUTL_RESTORE,
                (step, program) -> measureCold(step, snapshot, restore(program, snapshot)));
        compareWithEtcdutl(
                Step.STATUS,
                Step.ETCDUTL_STATUS,
                (step, program) -> measureCold(step, snapshot, Invocation.of(program, "snapshot", "status", snapshot)));
        compareWithEtcdutl(
                Step.CONFINED, Step.ETCDUTL_CONFINED, (step, program) -> measureConfined(step, program, snapshot));
    }

    private void compareBuilds(Step current, Step earlier, Scenario scenario) throws IOException, InterruptedException {
        runOnce(scenario, current, programs.rekindle());
        if (before.isPresent()) {
            runOnce(scenario, earlier, before.get());
        }
    }

    private void compareWithEtcdutl(Step ours, Step theirs, Scenario scenario)
            throws IOException, InterruptedException {
        runOnce(scenario, ours, programs.rekindle());
        runOnce(scenario, theirs, programs.etcdutl());
    }

    private void runOnce(Scenario scenario, Step step, Path program) throws IOException, InterruptedException {
        workspace.emptyVolume();
        scenario.run(step, program);
    }

    /** The run is cold, because pages that are already cached do not count against the limit. */
    private void measureConfined(Step step, Path program, Path snapshot) throws IOException, InterruptedException {
        try (var group = Cgroup.limitMemory(MAX_MEMORY_BYTES)) {
            measureCold(step, snapshot, group.confine(restore(program, snapshot)));
        }
    }

    private void measureCold(Step step, Path snapshot, Invocation command) throws IOException, InterruptedException {
        PageCache.evict(snapshot);
        runner.measure(step, snapshot, command);
    }

    private Invocation restore(Path program, Path snapshot) {
        return Programs.restoreFile(program, snapshot, workspace.data());
    }
}
