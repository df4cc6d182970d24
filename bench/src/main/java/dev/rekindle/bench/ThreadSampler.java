package dev.rekindle.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the CPU time of a process's threads from /proc. */
final class ThreadSampler {
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(50);
    private static final double TICKS_PER_SECOND = 100;

    private ThreadSampler() {}

    /** A thread's name without its number, and its user and system time. */
    record Sample(String name, long ticks) {
        static Sample parse(String stat) {
            int end = stat.lastIndexOf(')');
            String[] fields = stat.substring(end + 2).split(" ", -1);
            String name = stat.substring(stat.indexOf('(') + 1, end).replaceFirst("[-# \\d]+$", "");
            return new Sample(name, Long.parseLong(fields[11]) + Long.parseLong(fields[12]));
        }
    }

    /** Samples the child of {@code parent} until it exits, and returns CPU-seconds by thread name. */
    static Map<String, Double> sampleChild(Process parent) throws InterruptedException {
        Map<Path, Sample> latest = new HashMap<>();
        Optional<ProcessHandle> child = Optional.empty();
        while (!parent.waitFor(SAMPLE_INTERVAL)) {
            child = child.or(() -> parent.children().findFirst());
            child.ifPresent(process -> sample(process, latest));
        }
        return latest.values().stream()
                .collect(Collectors.groupingBy(
                        Sample::name,
                        Collectors.collectingAndThen(
                                Collectors.summingLong(Sample::ticks), ticks -> ticks / TICKS_PER_SECOND)));
    }

    private static void sample(ProcessHandle process, Map<Path, Sample> latest) {
        try (Stream<Path> tasks = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
            for (Path task : tasks.toList()) {
                latest.put(task, Sample.parse(Files.readString(task.resolve("stat"))));
            }
        } catch (IOException | UncheckedIOException ended) {
            // A thread has just ended. The previous samples remain.
        }
    }
}
