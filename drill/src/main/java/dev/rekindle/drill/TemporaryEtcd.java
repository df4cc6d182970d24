package dev.rekindle.drill;

import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A temporary single-member etcd on free loopback ports, with its data in the drill's working directory. Closing it
 * stops the process.
 */
public final class TemporaryEtcd implements AutoCloseable {
    /** The member name. Nothing connects to the peer port of a single member, so it listens on any free port. */
    static final String NAME = "drill";

    /** Long timeouts, because there is no other member to try and the machine may be busy. */
    public static final ConnectionOptions LONG_TIMEOUTS =
            ConnectionOptions.DEFAULTS.withTimeouts(Duration.ofSeconds(30), Duration.ofMinutes(1));

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int LAST_LINES = 5;
    private static final int MAX_START_ATTEMPTS = 5;
    /** Must fit within the cleanup time of an interrupted run. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final Process process;
    private final Path log;
    private final EtcdConnection connection;

    private TemporaryEtcd(Process process, Path log, EtcdConnection connection) {
        this.process = process;
        this.log = log;
        this.connection = connection;
    }

    /**
     * Starts etcd on an empty or restored data directory and waits until it is ready.
     *
     * @param peerUrl the advertised peer URL; must match the restored data
     * @param options with a client certificate, etcd serves that and requires it
     * @throws IOException if etcd cannot start, exits or times out; the message includes its last log lines
     */
    public static TemporaryEtcd start(Path binary, Path data, String peerUrl, Path log, ConnectionOptions options)
            throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            TemporaryEtcd etcd = launch(binary, data, peerUrl, log, options);
            try {
                etcd.awaitReady();
                return etcd;
            } catch (InterruptedException | RuntimeException e) {
                etcd.close();
                throw e;
            } catch (IOException e) {
                etcd.close();
                // Another process may take the client port first. etcd then exits without touching its data.
                if (attempt == MAX_START_ATTEMPTS || !etcd.logTail().contains("address already in use")) {
                    throw e;
                }
            }
        }
    }

    private static TemporaryEtcd launch(Path binary, Path data, String peerUrl, Path log, ConnectionOptions options)
            throws IOException {
        Optional<Path> key = options.tls().clientKey();
        String loopback = key.isPresent() ? "https://127.0.0.1:" : "http://127.0.0.1:";
        String client = loopback + freePort();
        var command = new ArrayList<>(List.of(
                binary.toString(),
                "--name",
                NAME,
                "--data-dir",
                data.toString(),
                "--listen-client-urls",
                client,
                "--advertise-client-urls",
                client,
                "--listen-peer-urls",
                loopback + 0,
                "--initial-advertise-peer-urls",
                peerUrl,
                "--initial-cluster",
                NAME + "=" + peerUrl,
                "--quota-backend-bytes",
                Long.toString(64L << 30)));
        if (key.isPresent()) {
            // The peer port serves clients too.
            for (String side : List.of("--", "--peer-")) {
                command.add(side + "client-cert-auth");
                command.add(
                        side + "trusted-ca-file=" + options.tls().authority().orElseThrow());
                command.add(
                        side + "cert-file=" + options.tls().clientCertificate().orElseThrow());
                command.add(side + "key-file=" + key.get());
            }
        }
        var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        // Do not inherit variables such as ETCD_DATA_DIR from the user's shell.
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD_"));
        builder.environment().put("ETCD_VERIFY", "all");
        Process process = startExpendable(builder);
        EtcdConnection connection = EtcdConnection.open(Endpoint.parse(client, Endpoint.Scheme.HTTP), options);
        return new TemporaryEtcd(process, log, connection);
    }

    /** Starts a process that the kernel kills first if memory runs out. It would inherit the protection of a critical pod. */
    static Process startExpendable(ProcessBuilder builder) throws IOException {
        Process process = builder.start();
        try {
            Files.writeString(Path.of("/proc/" + process.pid() + "/oom_score_adj"), "1000");
        } catch (IOException _) {
            // Only Linux has this file.
        }
        return process;
    }

    /** Returns a loopback peer URL to advertise. Its port is not reserved. */
    public static String freePeerUrl() throws IOException {
        return "http://127.0.0.1:" + freePort();
    }

    public EtcdConnection connection() {
        return connection;
    }

    /** Returns the client URL. */
    public String endpoint() {
        return connection.endpoint().toString();
    }

    /** Kills the process without letting it flush or close anything. */
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    String logTail() throws IOException {
        List<String> lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                .lines()
                .toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
    }

    /** Waits for a leader. A member that is waiting for peers also responds, but serves nothing. */
    private void awaitReady() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (System.nanoTime() < deadline) {
            if (process.waitFor(POLL.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException(
                        "etcd exited with " + process.exitValue() + " during startup; last log lines:\n" + logTail());
            }
            try {
                if (connection.maintenance().status().leader() != 0) {
                    return;
                }
            } catch (EtcdException notYet) {
                // etcd listens only after loading its data, so retry. But a refused login stays refused.
                if (notYet.kind() == EtcdException.Kind.UNAUTHENTICATED || notYet.kind() == EtcdException.Kind.DENIED) {
                    throw notYet;
                }
            }
        }
        throw new IOException(
                "etcd did not answer within " + START_TIMEOUT.toSeconds() + " s; last log lines:\n" + logTail());
    }

    static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    @Override
    public void close() {
        connection.close();
        process.destroy();
        try {
            if (process.waitFor(GRACE.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        // Wait for the exit, so that etcd does not write while its data directory is deleted.
        process.destroyForcibly().onExit().join();
    }
}
