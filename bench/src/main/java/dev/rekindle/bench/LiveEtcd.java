package dev.rekindle.bench;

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
    static LiveEtcd start(Path binaries, Path data) throws IOException, InterruptedException {
        Path log = data.resolveSibling("etcd.log");
        long start = System.nanoTime();
        Process process = Invocation.of(
                        binaries.resolve("etcd"),
                        "--data-dir=" + data,
                        "--listen-client-urls=" + ENDPOINT,
                        "--advertise-client-urls=" + ENDPOINT,
                        "--listen-peer-urls=http://127.0.0.1:12380",
                        "--quota-backend-bytes=" + (64L << 30))
                .start(log);
        while (!put()) {
            if (process.waitFor(POLL_INTERVAL) || System.nanoTime() - start > START_TIMEOUT.toNanos()) {
                process.destroyForcibly();
                throw new IOException("etcd accepted no write: " + Files.readString(log));
            }
        }
        return new LiveEtcd(process, (System.nanoTime() - start) / 1e9);
    }

    private static boolean put() throws IOException {
        var request =
                (HttpURLConnection) URI.create(ENDPOINT + "/v3/kv/put").toURL().openConnection(Proxy.NO_PROXY);
        request.setDoOutput(true);
        request.setReadTimeout((int) START_TIMEOUT.toMillis());
        try {
            request.getOutputStream().write("{\"key\":\"YmVuY2g=\"}".getBytes(StandardCharsets.UTF_8));
            return request.getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException notListening) {
            return false;
        } finally {
            request.disconnect();
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
