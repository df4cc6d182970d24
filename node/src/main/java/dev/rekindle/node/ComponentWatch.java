package dev.rekindle.node;

import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.node.controlplane.StaticPod;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Ends a wait for a component that fails again and again, with the cause from its log. Not thread-safe. */
final class ComponentWatch {
    /** The first failure may be that of a start before its time. */
    private static final int MAX_FAILURES = 2;

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(3);
    private static final int TAIL_BYTES = 16 << 10;
    private static final int MAX_CAUSE_LENGTH = 400;

    /** How etcd, Kubernetes' programs and Go's runtime report that they exit. */
    private static final Pattern FATAL = Pattern.compile(
            "\"level\":\"(fatal|panic)\"|\"command failed\"|^(F\\d{4} |Error: |panic: |flag provided but not defined)");

    private static final Pattern ERROR = Pattern.compile("\"level\":\"error\"|^E\\d{4} ");

    private final Session session;
    private final String name;
    private final FileTime since = FileTime.from(Instant.now());
    private final Map<String, Long> restarts = new HashMap<>();
    /** By log. The kubelet soon deletes that of a container that it has replaced. */
    private final Map<Path, String> exits = new LinkedHashMap<>();

    private long checked = System.nanoTime();
    private String lastError = "";

    /** @param name of a static pod, or {@code kubelet} */
    ComponentWatch(Session session, String name) {
        this.session = session;
        this.name = name;
    }

    <T> T await(String what, Duration limit, Session.Attempt<T> attempt)
            throws CommandFailedException, InterruptedException {
        return session.await(what, limit, () -> {
            try {
                return attempt.run();
            } catch (IOException e) {
                if (System.nanoTime() - checked > CHECK_INTERVAL.toNanos()) {
                    check();
                    checked = System.nanoTime();
                }
                throw lastError.isEmpty()
                        ? e
                        : new IOException(e.getMessage() + "; the last error of " + name + ": " + lastError, e);
            }
        });
    }

    private void check() throws IOException, CommandFailedException, InterruptedException {
        boolean isPod = StaticPod.find(session.root(), name).isPresent();
        checkUnit(isPod ? "kubelet" : name);
        if (!isPod) {
            return;
        }

        for (Path log : logs()) {
            List<String> lines = tail(log);
            last(lines, FATAL).ifPresent(cause -> exits.put(log, cause));
            lastError = last(lines, FATAL)
                    .or(() -> last(lines, ERROR).filter(_ -> exits.isEmpty()))
                    .orElse(lastError);
        }
        if (exits.size() >= MAX_FAILURES) {
            throw failed(name, List.copyOf(exits.values()).getLast(), "/var/log/pods/kube-system_" + name + "-*");
        }
    }

    private void checkUnit(String unit) throws IOException, CommandFailedException, InterruptedException {
        Optional<Long> count = output("systemctl", "show", "--property=NRestarts", "--value", unit)
                .filter(line -> line.matches("\\d{1,18}"))
                .map(Long::parseLong)
                .findFirst();
        if (count.isPresent() && count.get() - restarts.merge(unit, count.get(), Math::min) >= MAX_FAILURES) {
            // systemd also restarts an etcd that waits too long for its quorum.
            String start = "--since=@" + since.toInstant().getEpochSecond();
            Optional<String> cause = last(
                    output("journalctl", "--unit", unit, start, "--lines=500", "--output=cat")
                            .toList(),
                    FATAL);
            if (cause.isPresent()) {
                throw failed(unit, cause.get(), "journalctl -u " + unit);
            }
        }
    }

    /** The wait goes on without these programs. */
    private Stream<String> output(String program, String... arguments) throws IOException, InterruptedException {
        try {
            return session.run(program, arguments).lines();
        } catch (CommandFailedException _) {
            return Stream.empty();
        }
    }

    private static CommandFailedException failed(String component, String cause, String log) {
        return Refusals.failed(
                "ComponentFailed",
                component + " fails at each start: " + cause,
                "see " + log + ", fix the cause, and run the same command again");
    }

    /** Returns the logs of the pod's containers that have written since this wait began, oldest first. */
    private List<Path> logs() throws IOException {
        SortedMap<FileTime, Path> logs = new TreeMap<>();
        for (Path pod : list(session.root().resolve("/var/log/pods"))) {
            if (String.valueOf(pod.getFileName()).startsWith("kube-system_" + name + "-")) {
                for (Path log : list(pod.resolve(name))) {
                    logs.put(Files.getLastModifiedTime(log), log);
                }
            }
        }
        return List.copyOf(logs.tailMap(since).values());
    }

    private static List<Path> list(Path directory) throws IOException {
        return Files.isDirectory(directory)
                ? new PosixDisk()
                        .list(directory).stream().map(directory::resolve).toList()
                : List.of();
    }

    /** Returns the last lines, without the time and stream that the runtime puts before each. */
    private static List<String> tail(Path log) throws IOException {
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(Math.max(0, Files.size(log) - TAIL_BYTES));
            return new String(in.readNBytes(TAIL_BYTES), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.replaceFirst("^\\S+ std(out|err) [FP] ", ""))
                    .toList();
        }
    }

    private static Optional<String> last(List<String> lines, Pattern wanted) {
        return lines.reversed().stream()
                .filter(line -> wanted.matcher(line).find())
                .findFirst()
                .map(line -> line.replaceFirst(",\"stacktrace\":.*", "}"))
                .map(line -> line.substring(0, Math.min(line.length(), MAX_CAUSE_LENGTH)));
    }
}
