package dev.rekindle.bench;

import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * An etcd on a restored data directory.
 *
 * @param secondsToFirstWrite from the start of the process to the first acknowledged put
 */
record LiveEtcd(Process process, double secondsToFirstWrite) implements AutoCloseable {
    /** The port is free, because the network namespace is private. */
    static final String ENDPOINT = "http://127.0.0.1:12379";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** Starts etcd and waits until it accepts a write. */
    static LiveEtcd start(Path binaries, Path data, Object... flags) throws IOException, InterruptedException {
        Path log = data.resolveSibling("etcd.log");
        long start = System.nanoTime();
        Process process = command(binaries, data, ENDPOINT, "http://127.0.0.1:12380")
                .wrap(Invocation.of(flags))
                .start(log);
        awaitWrite(process, ENDPOINT, log);
        return new LiveEtcd(process, (System.nanoTime() - start) / 1e9);
    }

    static EtcdConnection connect() throws IOException {
        return EtcdConnection.open(Endpoint.ofUrl(ENDPOINT).orElseThrow(), ConnectionOptions.DEFAULTS);
    }

    static Invocation command(Path binaries, Path data, String clientUrl, String peerUrl) {
        return Invocation.of(
                binaries.resolve("etcd"),
                "--data-dir=" + data,
                "--listen-client-urls=" + clientUrl,
                "--advertise-client-urls=" + clientUrl,
                "--listen-peer-urls=" + peerUrl,
                "--quota-backend-bytes=" + (64L << 30));
    }

    /** Waits until a member accepts a write, and kills it if it does not. */
    static void awaitWrite(Process process, String endpoint, Path log) throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (!acceptsWrite(endpoint)) {
            if (process.waitFor(POLL_INTERVAL) || System.nanoTime() - start > START_TIMEOUT.toNanos()) {
                process.destroyForcibly();
                throw new IOException("etcd accepted no write: " + Files.readString(log));
            }
        }
    }

    private static boolean acceptsWrite(String endpoint) {
        try {
            return put(endpoint);
        } catch (IOException notListening) {
            return false;
        }
    }

    /** Sends a put and returns whether etcd acknowledged it. The connection stays open for the next one. */
    static boolean put(String endpoint) throws IOException {
        var request =
                (HttpURLConnection) URI.create(endpoint + "/v3/kv/put").toURL().openConnection(Proxy.NO_PROXY);
        request.setDoOutput(true);
        request.setReadTimeout((int) START_TIMEOUT.toMillis());
        request.getOutputStream().write("{\"key\":\"YmVuY2g=\"}".getBytes(StandardCharsets.UTF_8));
        if (request.getResponseCode() != HttpURLConnection.HTTP_OK) {
            request.disconnect();
            return false;
        }
        request.getInputStream().close();
        return true;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
