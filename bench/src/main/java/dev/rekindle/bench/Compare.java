package dev.rekindle.bench;

import static dev.rekindle.bench.LocalBenchmarks.COPY;
import static dev.rekindle.bench.LocalBenchmarks.ETCDCTL;
import static dev.rekindle.bench.LocalBenchmarks.ETCDUTL;
import static dev.rekindle.bench.LocalBenchmarks.OURS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Benchmarks Rekindle against etcd's tools on one snapshot and writes a Markdown report. {@code hack/bench} starts it.
 */
@Command(name = "compare", mixinStandardHelpOptions = true, sortOptions = false)
public final class Compare implements Callable<Integer> {
    /** The conditions that apply without a network. */
    private static final List<Condition> LOCAL = List.of(Condition.WARM, Condition.COLD, Condition.CONFINED);

    @Option(names = "--snapshot", required = true, description = "The snapshot to work on.")
    private Path snapshot = Path.of("");

    @Option(names = "--etcd", required = true, description = "Directory with etcd, etcdctl and etcdutl.")
    private Path etcd = Path.of("");

    @Option(names = "--rekindle", required = true, description = "The rekindle launcher.")
    private Path rekindle = Path.of("");

    @Option(
            names = "--restore-localize",
            required = true,
            split = " ",
            description = "The init container's command line.")
    private List<String> localize = List.of();

    @Option(names = "--scratch", required = true, description = "Directory on the disk to be measured.")
    private Path scratch = Path.of("");

    @Option(names = "--rounds", defaultValue = "3", description = "Runs per command; the median is reported.")
    private int rounds;

    @Option(names = "--out", required = true, description = "The Markdown file to write.")
    private Path out = Path.of("");

    /** Exits with 0 when everything was measured, 10 when something could not be run. */
    public static void main(String[] args) {
        int exit = new CommandLine(new Compare())
                .setExecutionExceptionHandler((e, command, parsed) -> {
                    command.getErr().println("compare: " + e.getMessage());
                    return 10;
                })
                .execute(args);
        Runtime.getRuntime().exit(exit);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!MemoryControl.canBeControlled()) {
            throw new IOException("the page cache and memory cgroups need root; run hack/bench as root");
        }
        Files.createDirectories(scratch);
        var runner = new BenchmarkRunner(scratch, rounds);
        var commands = new LocalBenchmarks(rekindle, etcd, snapshot);
        Results restore = run(runner, "restore", commands.restore(), LOCAL);
        Results status = run(runner, "status", commands.status(), LOCAL);
        Results verify = run(runner, "verify", commands.verify(), List.of(Condition.WARM, Condition.COLD));
        Results start = run(runner, "start-up", commands.startUp(), List.of(Condition.WARM));
        var save = new Results("save");
        try (LiveEtcd live = LiveEtcd.serve(etcd, snapshot, Files.createTempDirectory(scratch, "etcd-"))) {
            save.add(Condition.WARM, runner.run("save", Condition.WARM, snapshot, commands.save(live.endpoint())));
        }
        double firstByte = firstByte();
        MemoryControl.release();

        var page = new StringBuilder();
        page.append(introduction());
        page.append(goals(restore, status, save, firstByte));
        for (Results results : List.of(restore, status, verify, save, start)) {
            page.append(results.markdown(OURS));
        }
        Files.writeString(out, page);
        System.out.print(page);
        return 0;
    }

    private Results run(BenchmarkRunner runner, String job, List<BenchmarkCommand> subjects, List<Condition> conditions)
            throws IOException, InterruptedException {
        var results = new Results(job);
        for (Condition condition : conditions) {
            results.add(condition, runner.run(job, condition, snapshot, subjects));
        }
        return results;
    }

    /** Returns the median time in seconds from starting the init container's process to its first request. */
    private double firstByte() throws IOException, InterruptedException {
        List<Measurement> runs = new ArrayList<>();
        for (int i = 0; i < Math.max(5, rounds); i++) {
            Path dir = Files.createTempDirectory(scratch, "first-");
            try (var server = new FirstRequestTimer()) {
                Path ticket = Files.createDirectories(dir.resolve("ticket"));
                Files.writeString(ticket.resolve("url"), server.url());
                Files.writeString(ticket.resolve("cluster-token"), "bench-" + i);
                var process = new ProcessBuilder(localizeCommand(ticket, dir))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD);
                long start = System.nanoTime();
                Process running = process.start();
                runs.add(new Measurement(server.secondsSince(start), 0));
                running.destroyForcibly().waitFor();
            }
        }
        return new Series("restore-localize", runs).median();
    }

    private List<String> localizeCommand(Path ticket, Path dir) {
        List<String> command = new ArrayList<>(localize);
        command.addAll(List.of("--token=bench", "--role=Seed", "--ticket-dir=" + ticket, "--", "etcd"));
        command.addAll(List.of("--name=default", "--data-dir=" + dir.resolve("data")));
        command.addAll(List.of(
                "--initial-cluster=default=http://localhost:2380",
                "--initial-advertise-peer-urls=http://localhost:2380"));
        return command;
    }

    private String introduction() throws IOException {
        return String.format(
                Locale.ROOT,
                """
                # Performance

                Generated by `hack/bench`, which runs Rekindle and the other tools alternately, on the same snapshot, in the same run. Medians of %d runs.
                For an analysis, including missed targets, see [explanation/performance.md](explanation/performance.md).

                - machine: %s
                - snapshot: %.2f GB (%d bytes), Kubernetes-like rows
                - compared with: etcd %s
                - warm: the snapshot is in the page cache; cold: the page cache was dropped first; 512 MiB cgroup: cold, with memory (including page cache) limited to 512 MiB
                - peak RSS counts mapped file pages, which is why etcdutl's grows with the file size

                """,
                rounds,
                Machine.describe(),
                Files.size(snapshot) / 1e9,
                Files.size(snapshot),
                etcd.getFileName().toString().replace("etcd-", ""));
    }

    private static String goals(Results restore, Results status, Results save, double firstByte) {
        var table = new StringBuilder("| metric | target | measured |\n|---|---|---|\n");
        goal(table, "restore speedup over etcdutl, warm", "≥ 1.5×", restore.speedup(Condition.WARM, OURS, ETCDUTL));
        goal(
                table,
                "restore speedup over etcdutl, 512 MiB cgroup",
                "≥ 15×",
                restore.speedup(Condition.CONFINED, OURS, ETCDUTL));
        goal(table, "restore time relative to cp + fsync, warm", "≤ 1.3×", restore.speedup(Condition.WARM, COPY, OURS));
        goal(table, "status speedup over etcdutl, cold", "≥ 10×", status.speedup(Condition.COLD, OURS, ETCDUTL));
        goal(
                table,
                "save time relative to etcdctl, including verification",
                "≤ 1.1×",
                save.speedup(Condition.WARM, ETCDCTL, OURS));
        table.append(String.format(
                Locale.ROOT, "| peak memory of restore | ≤ 128 MiB | %d MiB |%n", restore.peakRss(OURS) >> 20));
        table.append(String.format(
                Locale.ROOT,
                "| start of the init container to first byte requested | ≤ 0.3 s | %.2f s |%n%n",
                firstByte));
        return table.toString();
    }

    private static void goal(StringBuilder table, String figure, String target, Optional<Double> ratio) {
        table.append("| ").append(figure).append(" | ").append(target).append(" | ");
        table.append(ratio.map(r -> String.format(Locale.ROOT, "%.2f×", r)).orElse("not measured"));
        table.append(" |\n");
    }
}
