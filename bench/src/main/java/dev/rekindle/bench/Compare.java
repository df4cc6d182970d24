package dev.rekindle.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Runs the benchmarks and stores their results. Only {@code hack/bench} starts it, in private network and mount namespaces, and documents the options.
 */
@Command(name = "compare")
public final class Compare implements Callable<Integer> {
    @Option(names = "--only", required = true, split = ",")
    private Set<Part> parts = new LinkedHashSet<>();

    @Option(names = "--prepare")
    private boolean prepare;

    @Option(names = "--rounds", required = true)
    private int rounds;

    @Option(names = "--changes", required = true)
    private int changes;

    @Option(names = "--seconds", required = true)
    private int seconds;

    @Option(names = "--snapshot", required = true)
    private Path snapshot = Path.of("");

    @Option(names = "--small", required = true)
    private Path small = Path.of("");

    @Option(names = "--large", required = true)
    private Path large = Path.of("");

    @Option(names = "--rekindle", required = true)
    private Path rekindle = Path.of("");

    @Option(names = "--before")
    private Optional<Path> before = Optional.empty();

    @Option(names = "--localize", required = true)
    private Path localize = Path.of("");

    @Option(names = "--etcd", required = true)
    private Path etcd = Path.of("");

    @Option(names = "--s3cp", required = true)
    private Path s3cp = Path.of("");

    @Option(names = "--work", required = true)
    private Path work = Path.of("");

    @Option(names = "--results", required = true)
    private Path results = Path.of("");

    @Option(names = "--tls", required = true)
    private String tls = "";

    @Option(names = "--http", required = true)
    private String http = "";

    /** Exits with 0 when everything was measured, 10 when something could not be run. */
    public static void main(String[] args) {
        // Nagle's algorithm would add 40 ms to the handshake of FirstRequestTimer.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        Runtime.getRuntime().addShutdownHook(new Thread(Compare::killDescendants));
        Runtime.getRuntime().exit(new CommandLine(new Compare()).execute(args));
    }

    private static void killDescendants() {
        List<ProcessHandle> processes = ProcessHandle.current().descendants().toList();
        processes.forEach(ProcessHandle::destroyForcibly);
        // A cgroup can be deleted only after its processes have ended.
        processes.forEach(process ->
                process.onExit().completeOnTimeout(process, 5, TimeUnit.SECONDS).join());
    }

    @Override
    public Integer call() throws InterruptedException {
        var backups = new StoredBackups(
                new Programs(rekindle, etcd, s3cp),
                new Workspace(work),
                new S3Server(tls, work.resolve("minio-https")),
                new S3Server(http, work.resolve("minio-http")));
        for (Part part : parts) {
            long start = System.nanoTime();
            try {
                if (prepare) {
                    prepare(part, backups);
                } else {
                    warmUp();
                    new ResultFiles(results).write(part, measure(part, backups));
                }
            } catch (IOException e) {
                System.err.printf(
                        "bench: %s failed: %s%nFinished parts are kept; run the others with --only.%n",
                        part, e.getMessage());
                return 10;
            }
            System.err.printf("%s took %.0f s%n", part, (System.nanoTime() - start) / 1e9);
        }
        return 0;
    }

    private void prepare(Part part, StoredBackups backups) throws IOException, InterruptedException {
        switch (part) {
            case RESTORE, THREADS -> backups.provide(snapshot);
            case LIMITS -> backups.provide(small);
            case LARGE_RESTORE -> backups.provide(large);
            default -> {}
        }
    }

    /** Brings the programs themselves into the page cache. */
    private void warmUp() throws IOException, InterruptedException {
        PageCache.load(etcd);
        PageCache.load(s3cp);
        for (Path build : Stream.concat(Stream.of(rekindle), before.stream()).toList()) {
            Invocation.of(build, "--version").run();
        }
    }

    private Results measure(Part part, StoredBackups backups) throws IOException, InterruptedException {
        Programs programs = backups.programs();
        Workspace workspace = backups.workspace();
        var runner = new BenchmarkRunner(workspace, part);
        var restore = new RestoreBenchmark(runner, programs, workspace, backups, snapshot);
        var limits = new LimitsBenchmark(runner, programs, workspace, before);
        switch (part) {
            case START -> new StartBenchmark(runner, programs, workspace, initContainer(part, workspace)).run(rounds);
            case VERIFY -> new VerifyBenchmark(runner, programs, snapshot).run(rounds);
            case RESTORE -> restore.run(rounds, initContainer(part, workspace));
            case BACKUP -> new BackupBenchmark(runner, programs, workspace, backups.tls(), snapshot).run(rounds);
            case WRITES -> new WriteDelayBenchmark(runner, programs, workspace, before, snapshot).run(rounds);
            case THREADS -> {
                restore.runAlone(rekindle, Step.RESTORE_FILE, Step.RESTORE_TLS);
                if (before.isPresent()) {
                    restore.runAlone(before.get(), Step.RESTORE_FILE_BEFORE, Step.RESTORE_TLS_BEFORE);
                }
                restore.runOthers(initContainer(part, workspace));
                new VerifyBenchmark(runner, programs, snapshot).run(1);
                new BackupBenchmark(runner, programs, workspace, backups.tls(), snapshot).run(1);
            }
            case LIMITS -> {
                limits.slowStore(backups, small);
                limits.slowDisk(small);
                limits.littleMemory(snapshot);
            }
            case COLD -> limits.cold(snapshot);
            case REAL_SMALL -> new RealDataBenchmark(runner, programs, workspace).run(rounds, 2_000);
            case REAL_LARGE -> new RealDataBenchmark(runner, programs, workspace).run(rounds, 16_000);
            case REPLAY -> new ReplayBenchmark(runner, programs, workspace, snapshot).run(changes);
            case RECORDER -> new RecorderBenchmark(runner, programs, workspace, seconds).run(rounds);
            case SALVAGE -> new SalvageBenchmark(runner, programs, workspace).run(rounds);
            case LARGE_VERIFY -> new VerifyBenchmark(runner, programs, large).run(1);
            case LARGE_RESTORE ->
                new RestoreBenchmark(runner, programs, workspace, backups, large)
                        .run(1, initContainer(part, workspace));
            case LARGE_BACKUP -> new BackupBenchmark(runner, programs, workspace, backups.tls(), large).run(1);
            case LARGE_WRITES ->
                new WriteDelayBenchmark(runner, programs, workspace, before, large).run(Math.min(rounds, 3));
        }
        return runner.results();
    }

    private InitContainer initContainer(Part part, Workspace workspace) throws IOException, InterruptedException {
        return new InitContainer(UnpackedImage.unpack(localize, work.resolve("image-" + part)), workspace);
    }
}
