package dev.rekindle.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Measures whole processes and collects the results of one part. */
final class BenchmarkRunner {
    private final Workspace workspace;
    private final Part part;
    private final List<Measurement> runs = new ArrayList<>();

    /** What one side of a comparison does in a round. */
    interface Turn {
        void run() throws IOException, InterruptedException;
    }

    BenchmarkRunner(Workspace workspace, Part part) {
        this.workspace = workspace;
        this.part = part;
    }

    /** Runs each turn on an empty volume. Every second round is reversed, so that no side always goes first. */
    void alternate(int rounds, Turn... turns) throws IOException, InterruptedException {
        for (int round = 0; round < rounds; round++) {
            for (Turn turn : round % 2 == 0 ? List.of(turns) : List.of(turns).reversed()) {
                workspace.emptyVolume();
                turn.run();
            }
        }
    }

    /** Measures a command that works on a snapshot, or on a copy of it. */
    void measure(Step step, Path snapshot, Invocation command) throws IOException, InterruptedException {
        measure(step, Map.of(Metric.SNAPSHOT_GB, Files.size(snapshot) / 1e9), command);
    }

    void measure(Step step, Invocation command) throws IOException, InterruptedException {
        measure(step, Map.of(), command);
    }

    private void measure(Step step, Map<Metric, Double> known, Invocation command)
            throws IOException, InterruptedException {
        Path usage = workspace.root().resolve("usage");
        Invocation timed = Invocation.of("time", "-f", "%U %S %M", "-o", usage).wrap(command);
        long start = System.nanoTime();
        Process process = timed.start(workspace.log());
        // Sampling takes CPU time, so it stays out of the comparisons.
        Optional<ThreadSampler.Profile> profile =
                part == Part.THREADS ? Optional.of(ThreadSampler.sampleChild(process)) : Optional.empty();
        int exit = process.waitFor();
        double seconds = (System.nanoTime() - start) / 1e9;
        command.requireSuccess(exit, Files.readString(workspace.log()));

        String[] used = Files.readString(usage).strip().split(" ", 3);
        Map<Metric, Double> metrics = new TreeMap<>(known);
        metrics.put(Metric.SECONDS, seconds);
        metrics.put(Metric.CPU_SECONDS, Double.parseDouble(used[0]) + Double.parseDouble(used[1]));
        metrics.put(Metric.KERNEL_SECONDS, Double.parseDouble(used[1]));
        profile.ifPresent(sampled -> metrics.put(Metric.ANONYMOUS_MIB, sampled.anonymousMib()));
        metrics.put(Metric.PEAK_MIB, Long.parseLong(used[2]) / 1024.0);
        Path database = workspace.data().resolve("member/snap/db");
        if (Files.exists(database)) {
            metrics.put(Metric.CACHED_PERCENT, PageCache.cachedPercent(database));
        }
        add(step, metrics, profile.map(ThreadSampler.Profile::threads).orElse(Map.of()));
    }

    /** Records the time until an event in a process that keeps running. */
    void record(Step step, double seconds) {
        record(step, Map.of(Metric.SECONDS, seconds));
    }

    void record(Step step, Map<Metric, Double> metrics) {
        add(step, metrics, Map.of());
    }

    /** Adds a value that was observed beside the last process. */
    void addToLast(Metric metric, double value) {
        runs.getLast().metrics().put(metric, Math.rint(value));
        System.err.printf("%-66s %s=%.0f%n", "", metric.toString().toLowerCase(Locale.ROOT), value);
    }

    private void add(Step step, Map<Metric, Double> metrics, Map<String, Double> threads) {
        Map<Metric, Double> rounded = new TreeMap<>(metrics);
        rounded.replaceAll((_, value) -> Math.rint(value * 1000) / 1000);
        runs.add(new Measurement(step, rounded, threads));
        System.err.printf(
                "%-13s %-52s %s%n",
                part, step.title().replace("`", ""), rounded.toString().toLowerCase(Locale.ROOT));
    }

    Results results() throws IOException {
        return new Results(Machine.describe(), List.copyOf(runs));
    }
}
