package dev.rekindle.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the CPU time of a process's threads, and its anonymous memory, from /proc. */
final class ThreadSampler {
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(50);
    private static final double TICKS_PER_SECOND = 100;
    private static final Pattern ANONYMOUS = Pattern.compile("RssAnon:\\s+(\\d+) kB");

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

    /** CPU-seconds by thread name, and the most anonymous memory. */
    record Profile(Map<String, Double> threads, double anonymousMib) {}

    /** Samples the child of {@code parent} until it exits. */
    static Profile sampleChild(Process parent) throws InterruptedException {
        Map<Path, Sample> latest = new HashMap<>();
        Optional<ProcessHandle> child = Optional.empty();
        long anonymousKib = 0;
        while (!parent.waitFor(SAMPLE_INTERVAL)) {
            child = child.or(() -> parent.children().findFirst());
            child.ifPresent(process -> sample(process, latest));
            anonymousKib = Math.max(
                    anonymousKib, child.map(ThreadSampler::anonymousKib).orElse(0L));
        }
        Map<String, Double> threads = latest.values().stream()
                .collect(Collectors.groupingBy(
                        Sample::name,
                        Collectors.collectingAndThen(
                                Collectors.summingLong(Sample::ticks), ticks -> ticks / TICKS_PER_SECOND)));
        return new Profile(threads, anonymousKib / 1024.0);
    }

    private static long anonymousKib(ProcessHandle process) {
        try {
            Matcher line = ANONYMOUS.matcher(Files.readString(Path.of("/proc/" + process.pid() + "/status")));
            return line.find() ? Long.parseLong(line.group(1)) : 0;
        } catch (IOException ended) {
            return 0;
        }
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
