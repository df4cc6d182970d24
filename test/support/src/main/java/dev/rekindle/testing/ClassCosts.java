package dev.rekindle.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Appends "wall seconds, CPU seconds, name" to the file in {@code tests.costs} when a test class ends. {@code hack/test}
 * estimates the time left from these lines. The CPU time includes the processes that the class starts.
 */
public final class ClassCosts implements TestExecutionListener {
    private static final double TICKS_PER_SECOND = 100;

    private final @Nullable String file = System.getProperty("tests.costs");
    private final Map<String, Long> startNanos = new HashMap<>();
    private double reportedCpuSeconds;

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        topLevelClass(test).ifPresent(name -> startNanos.put(name, System.nanoTime()));
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        String name = topLevelClass(test).orElse("");
        Long started = startNanos.remove(name);
        if (file == null || started == null) {
            return;
        }
        double cpu = Stream.concat(
                        Stream.of(ProcessHandle.current()),
                        ProcessHandle.current().descendants())
                .mapToDouble(ClassCosts::cpuSeconds)
                .sum();
        String line = String.format(
                Locale.ROOT,
                "%.1f %.1f %s\n",
                (System.nanoTime() - started) / 1e9,
                Math.max(0, cpu - reportedCpuSeconds),
                name);
        reportedCpuSeconds = cpu;
        try {
            Files.writeString(Path.of(file), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<String> topLevelClass(TestIdentifier test) {
        // The unique ID of a top-level class has two segments: the engine, and the class.
        return test.getUniqueIdObject().getSegments().size() == 2
                        && test.getSource().orElse(null) instanceof ClassSource source
                ? Optional.of(source.getClassName())
                : Optional.empty();
    }

    /** Reads utime, stime, cutime and cstime of proc_pid_stat(5). The last two cover the children that have ended. */
    private static double cpuSeconds(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
            return Stream.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1))
                            .skip(11)
                            .limit(4)
                            .mapToLong(Long::parseLong)
                            .sum()
                    / TICKS_PER_SECOND;
        } catch (IOException endedOrNotLinux) {
            return 0;
        }
    }
}
