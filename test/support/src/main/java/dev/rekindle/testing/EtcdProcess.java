package dev.rekindle.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A real etcd member: a child process on loopback ports, with {@code ETCD_VERIFY=all}. Every failure carries the last lines of its log.
 *
 * <pre>{@code
 * try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
 *     etcd.api().put("k", "v");
 * }
 * }</pre>
 *
 * <p>Closing kills the process by its handle and removes the data directory if it was a temporary one. Only {@link #api()} is thread-safe.
 */
public final class EtcdProcess implements AutoCloseable {
    private static final Duration START_DEADLINE = Duration.ofMinutes(3);
    private static final Duration STOP_DEADLINE = Duration.ofMinutes(1);
    private static final int LAST_LINES = 30;
    private static final int MAX_LINE_LENGTH = 400;

    private final EtcdSettings settings;
    private final EtcdApi api;
    private final Path log;
    private final Thread killedWithTheJvm;
    private Process process; // replaced by restart()

    private EtcdProcess(EtcdSettings settings, Path log) throws IOException {
        this.settings = settings;
        this.log = log;
        TestCertificates certificates = settings.certificates();
        this.api = new EtcdApi(settings.plan().clientUrl(), certificates == null ? null : certificates.clientContext());
        this.process = launchProcess();
        this.killedWithTheJvm =
                new Thread(this::destroy, "kill-" + settings.plan().name());
        Runtime.getRuntime().addShutdownHook(killedWithTheJvm);
    }

    /** Returns a builder for a member of this version. */
    public static EtcdBuilder of(EtcdVersion version) {
        return new EtcdBuilder(version);
    }

    /** Starts the process and does not wait for it to serve. */
    static EtcdProcess launch(EtcdSettings settings) {
        try {
            return new EtcdProcess(
                    settings, Files.createTempFile("etcd-" + settings.plan().name() + "-", ".log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public EtcdVersion version() {
        return settings.version();
    }

    public MemberPlan plan() {
        return settings.plan();
    }

    /** Returns the value of {@code --data-dir}. */
    public Path dataDir() {
        return settings.dataDir();
    }

    /** Returns the bbolt file, which is consistent only while the member is stopped. */
    public Path database() {
        return settings.dataDir().resolve("member").resolve("snap").resolve("db");
    }

    public String clientUrl() {
        return settings.plan().clientUrl();
    }

    /** Returns a client of exactly this member. */
    public EtcdApi api() {
        return api;
    }

    /** Returns an etcdctl of the same version, pointed at this member. */
    public Etcdctl etcdctl() {
        Etcdctl etcdctl = Etcdctl.of(settings.version()).endpoints(clientUrl());
        TestCertificates certificates = settings.certificates();
        return certificates == null ? etcdctl : etcdctl.tls(certificates);
    }

    /** HashKV of this member at a revision; 0 means the current one. */
    public KvHash hashKv(long revision) {
        // 3.4 has no gateway path of its own for HashKV: rpc.proto there gives it the path of Hash.
        return version().atLeast(EtcdVersion.V3_5)
                ? api.maintenance().hashKv(revision)
                : etcdctl().hashKv(revision);
    }

    /** Stops the member, flips a bit in every copy of a text in its database, including stale pages, and starts it. */
    public void damage(String text) throws IOException {
        stop();
        byte[] bytes = Files.readAllBytes(database());
        String all = new String(bytes, StandardCharsets.ISO_8859_1);
        if (!all.contains(text)) {
            throw new IllegalStateException(database() + " does not contain " + text);
        }
        for (int at = all.indexOf(text); at >= 0; at = all.indexOf(text, at + 1)) {
            bytes[at] ^= 1;
        }
        Files.write(database(), bytes);
        restart();
    }

    /** Writes more than this many bytes, and commits them so that the member reports its new size. */
    public void growBeyond(long bytes) {
        for (long written = 0; written <= bytes; written += 1 << 20) {
            api.put("large/" + written, "v".repeat(1 << 20));
        }
        api.maintenance().defragment();
    }

    /** Returns how often this process has scanned its database for a HashKV call. Needs a client URL without TLS. */
    public long hashKvScans() {
        String metric = "etcd_mvcc_hash_rev_duration_seconds_count ";
        try (InputStream in = URI.create(clientUrl() + "/metrics")
                .toURL()
                .openConnection(Proxy.NO_PROXY)
                .getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(metric))
                    .mapToLong(line -> Long.parseLong(line.substring(metric.length())))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /**
     * Waits up to three minutes until the member has a leader, and reads succeed or fail for an unrelated reason such
     * as auth.
     */
    public EtcdProcess awaitReady() {
        return awaitReady(START_DEADLINE);
    }

    /** Waits with another timeout, for a member that may never become ready. */
    public EtcdProcess awaitReady(Duration deadline) {
        Await.until(this + " to serve", deadline, this::serves, this::lastLines);
        return this;
    }

    /** Sends SIGTERM and waits for the exit. Keeps the data directory and ports. */
    public void stop() {
        process.destroy();
        if (!ends()) {
            throw failure(this + " did not stop within " + STOP_DEADLINE.toSeconds() + " s after SIGTERM");
        }
    }

    /** Sends SIGKILL and waits for the exit. Keeps the data directory and ports. */
    public void kill() {
        process.destroyForcibly();
        if (!ends()) {
            throw failure(this + " did not end within " + STOP_DEADLINE.toSeconds() + " s after SIGKILL");
        }
    }

    /** Waits for etcd to exit by itself, as when it rejects its data, and returns the exit code. */
    public int awaitExit(Duration deadline) {
        Await.until(this + " to end", deadline, () -> !process.isAlive(), this::lastLines);
        return process.exitValue();
    }

    /** Starts it again on the same data directory and ports, stopping it first if it runs, and waits until it serves. */
    public EtcdProcess restart() {
        relaunch();
        return awaitReady();
    }

    /** Restarts without waiting, for a member that needs its peers. */
    public void relaunch() {
        if (process.isAlive()) {
            stop();
        }
        try {
            process = launchProcess();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns stdout and stderr of all starts. */
    public String log() {
        try {
            return Files.readString(log, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the process, and deletes its log and any temporary data directory. */
    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(killedWithTheJvm);
        kill();
        api.close();
        try {
            Files.deleteIfExists(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        settings.cleanUp();
    }

    /** Such as {@code etcd 3.6 m1 on http://127.0.0.1:20815}. */
    @Override
    public String toString() {
        return version() + " " + plan().name() + " on " + clientUrl();
    }

    /** The exit code, if it ended. */
    Optional<Integer> exitCode() {
        return process.isAlive() ? Optional.empty() : Optional.of(process.exitValue());
    }

    private boolean serves() {
        if (!process.isAlive()) {
            throw failure(this + " ended with exit code " + process.exitValue() + " instead of serving");
        }
        return api.serves();
    }

    private boolean ends() {
        try {
            return process.waitFor(STOP_DEADLINE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for the end of " + this, e);
        }
    }

    private void destroy() {
        process.destroyForcibly();
    }

    private Process launchProcess() throws IOException {
        var builder = new ProcessBuilder(settings.command())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD_"));
        builder.environment().putAll(settings.environment());
        return builder.start();
    }

    private AssertionError failure(String what) {
        return new AssertionError(what + lastLines());
    }

    private String lastLines() {
        List<String> lines = log().lines()
                .map(line -> line.length() > MAX_LINE_LENGTH ? line.substring(0, MAX_LINE_LENGTH) + "..." : line)
                .toList();
        return "; the last lines of its log:\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
    }

    /** Waits until etcd 3.6 or newer has written its storage version, which version checks read from a snapshot. */
    public void awaitStorageVersion() {
        if (version().atLeast(EtcdVersion.V3_6)) {
            Await.until(
                    "the storage version",
                    Duration.ofMinutes(1),
                    () -> api().maintenance()
                            .status()
                            .storageVersion()
                            .startsWith(version().minor()));
        }
    }
}
