package dev.rekindle.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A running command. Closing kills it and its descendants. Output goes to files rather than pipes, so a killed or
 * orphaned child cannot block the reader.
 */
public final class RunningCommand implements AutoCloseable {
    private final List<String> words;
    private final Path out;
    private final Path err;
    private final long started;
    private final Process process;

    private RunningCommand(List<String> words, Path out, Path err, Process process, long started) {
        this.words = words;
        this.out = out;
        this.err = err;
        this.process = process;
        this.started = started;
    }

    static RunningCommand start(List<String> words, Map<String, String> environment) {
        if (Boolean.getBoolean("tests.unit")) {
            throw new IllegalStateException(
                    "a unit test starts " + words.getFirst() + "; name its class *IT in place of *Test");
        }
        try {
            Path out = Files.createTempFile("command", ".out");
            Path err = Files.createTempFile("command", ".err");
            var builder = new ProcessBuilder(withCoverage(words))
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile());
            builder.environment().putAll(environment);
            long started = System.nanoTime();
            Process process = builder.start();
            process.getOutputStream().close();
            return new RunningCommand(words, out, err, process, started);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Passes JaCoCo's agent on to a child JVM. One under a wrapper such as strace gets none, because the agent's system
     * calls would count as the product's. The agent also needs more modules than java.base.
     */
    public static List<String> withCoverage(List<String> words) {
        var all = new ArrayList<>(words);
        if (Path.of(words.getFirst()).equals(Path.of(System.getProperty("java.home"), "bin", "java"))
                && !words.contains("--limit-modules=java.base")) {
            ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                    .filter(option -> option.startsWith("-javaagent:") && option.contains("jacoco"))
                    .forEach(agent -> all.add(1, agent));
        }
        return all;
    }

    public Process process() {
        return process;
    }

    /** Returns stdout so far, followed by stderr. */
    public String output() {
        try {
            return text(out) + text(err);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for the exit. On timeout, throws an {@link AssertionError} with the output. */
    public CommandResult await(Duration deadline) {
        try {
            if (!process.waitFor(deadline.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new AssertionError(String.join(" ", words) + " did not end within " + deadline.toSeconds()
                        + " s\nstdout: " + text(out) + "\nstderr: " + text(err));
            }
            return new CommandResult(
                    words, process.exitValue(), text(out), text(err), Duration.ofNanos(System.nanoTime() - started));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while " + words.getFirst() + " ran", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        // Until it exits, it may still create files in a directory that the test is about to delete.
        process.destroyForcibly().onExit().join();
        try {
            Files.deleteIfExists(out);
            Files.deleteIfExists(err);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
