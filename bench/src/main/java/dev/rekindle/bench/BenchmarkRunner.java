package dev.rekindle.bench;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Runs the commands in alternating rounds, so that background noise affects them equally. */
final class BenchmarkRunner {
    private final Path scratch;
    private final int rounds;
    private final UnaryOperator<Path> extraDirectory;

    /** @param scratch the parent of the working directories, on the disk to measure */
    BenchmarkRunner(Path scratch, int rounds) {
        this(scratch, rounds, UnaryOperator.identity());
    }

    /** @param extraDirectory maps a run's working directory to another directory to delete after the run */
    BenchmarkRunner(Path scratch, int rounds, UnaryOperator<Path> extraDirectory) {
        this.scratch = scratch;
        this.rounds = rounds;
        this.extraDirectory = extraDirectory;
    }

    /**
     * Measures each command once per round.
     *
     * @param input a file or directory that is read into the page cache before a warm run
     * @throws IOException if a command fails; the message includes its output
     */
    Map<String, List<Measurement>> run(String title, Condition condition, Path input, List<BenchmarkCommand> subjects)
            throws IOException, InterruptedException {
        Map<String, List<Measurement>> results = new LinkedHashMap<>();
        for (int round = 1; round <= rounds; round++) {
            for (BenchmarkCommand subject : subjects) {
                Measurement measured = once(condition, input, subject);
                results.computeIfAbsent(subject.name(), name -> new ArrayList<>())
                        .add(measured);
                System.err.printf(
                        "%-8s %-15s round %d/%d  %-34s %8.2f s  %6d MiB%n",
                        title,
                        condition.title(),
                        round,
                        rounds,
                        subject.name(),
                        measured.seconds(),
                        measured.peakRss() >> 20);
            }
        }
        return results;
    }

    private Measurement once(Condition condition, Path input, BenchmarkCommand subject)
            throws IOException, InterruptedException {
        Path dir = Files.createTempDirectory(scratch, "run-");
        try {
            // Flush the previous run's writes so that they do not count against this one.
            new ProcessBuilder("sync").inheritIO().start().waitFor();
            List<String> command = subject.command().apply(dir);
            switch (condition) {
                case WARM -> readThrough(input);
                case COLD -> MemoryControl.dropPageCache();
                case CONFINED -> {
                    MemoryControl.dropPageCache();
                    command = MemoryControl.confine(command, Condition.CONFINED_BYTES);
                }
                case LINKED -> {
                    readThrough(input);
                    return linked(dir, subject.name(), command);
                }
            }
            return time(dir, subject.name(), command);
        } finally {
            delete(dir);
            delete(extraDirectory.apply(dir));
        }
    }

    private static Measurement linked(Path dir, String name, List<String> command)
            throws IOException, InterruptedException {
        LoopbackThrottle.enable();
        try {
            return time(dir, name, command);
        } finally {
            LoopbackThrottle.disable();
        }
    }

    private static Measurement time(Path dir, String name, List<String> command)
            throws IOException, InterruptedException {
        Path usage = dir.resolveSibling(dir.getFileName() + ".usage");
        Path output = dir.resolveSibling(dir.getFileName() + ".out");
        List<String> timed = new ArrayList<>(List.of("time", "-q", "-f", "%M", "-o", usage.toString()));
        timed.addAll(command);
        long before = System.nanoTime();
        Process process = new ProcessBuilder(timed)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        int exit = process.waitFor();
        double seconds = (System.nanoTime() - before) / 1e9;
        try {
            if (exit != 0) {
                throw new IOException(name + " exited with " + exit + ": " + Files.readString(output));
            }
            return new Measurement(
                    seconds, Long.parseLong(Files.readString(usage).strip()) << 10);
        } finally {
            Files.deleteIfExists(usage);
            Files.deleteIfExists(output);
        }
    }

    private static void readThrough(Path input) throws IOException {
        try (Stream<Path> tree = Files.walk(input)) {
            for (Path file : tree.filter(Files::isRegularFile).toList()) {
                try (var in = Files.newInputStream(file)) {
                    in.transferTo(OutputStream.nullOutputStream());
                }
            }
        }
    }

    private static void delete(Path dir) throws IOException {
        if (!Files.exists(dir)) {
            return;
        }
        try (Stream<Path> tree = Files.walk(dir)) {
            tree.sorted(Comparator.reverseOrder()).forEach(path -> {
                try {
                    Files.delete(path);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }
}
