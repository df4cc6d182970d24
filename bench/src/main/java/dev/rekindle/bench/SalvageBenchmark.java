package dev.rekindle.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Salvages a member whose db is zeroed, beside a plain restore of its backup. etcd itself writes both. */
record SalvageBenchmark(BenchmarkRunner runner, Programs programs, Workspace workspace) {
    /** etcd's pages are not full, so these give a file of 2 GB. */
    private static final long BASE_VALUE_BYTES = 1_260_000_000;

    private static final long LOGGED_VALUE_BYTES = 311_000_000;
    private static final int VALUE_BYTES = 2_000;

    void run(int rounds) throws IOException, InterruptedException {
        Path root = Files.createDirectory(workspace.root().resolve("salvage"));
        Path member = root.resolve("member.etcd");
        Path backup = root.resolve("backup.db");
        try {
            prepare(member, backup);
            runner.alternate(
                    rounds,
                    () -> measure(
                            Step.SALVAGE,
                            backup,
                            Invocation.of(
                                    programs.rekindle(),
                                    "salvage",
                                    member,
                                    "--from",
                                    backup,
                                    "--to",
                                    workspace.copy())),
                    () -> measure(
                            Step.RESTORE_FILE,
                            backup,
                            Programs.restoreFile(programs.rekindle(), backup, workspace.data())));
        } finally {
            Invocation.of("rm", "-rf", root).run();
        }
    }

    void prepare(Path member, Path backup) throws IOException, InterruptedException {
        Path first = backup.resolveSibling("first.db");
        workspace.emptyVolume();
        try (var _ = LiveEtcd.start(programs.etcd(), workspace.data(), "--unsafe-no-fsync")) {
            RealDataBenchmark.fill(BASE_VALUE_BYTES, VALUE_BYTES, 50);
            save(first);
        }
        // A restore leaves behind the WAL of those writes, which etcd would purge only by and by.
        Programs.restoreFile(programs.rekindle(), first, member).run();
        try (var _ = LiveEtcd.start(programs.etcd(), member, "--max-wals=0")) {
            save(backup);
            RealDataBenchmark.fill(LOGGED_VALUE_BYTES, VALUE_BYTES, 5);
        }
        Files.delete(first);
        Files.write(member.resolve("member/snap/db"), new byte[1 << 20]);
    }

    private void save(Path file) throws IOException, InterruptedException {
        Invocation.of(
                        programs.rekindle(),
                        "snapshot",
                        "save",
                        "--endpoints",
                        LiveEtcd.ENDPOINT,
                        "--command-timeout",
                        "10m",
                        file)
                .run();
    }

    private void measure(Step step, Path backup, Invocation command) throws IOException, InterruptedException {
        PageCache.load(backup);
        runner.measure(step, backup, command);
    }
}
