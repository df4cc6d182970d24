package dev.rekindle.controller;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.rekindle.objectstore.net.UntrustedRequests;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves {@code /livez} (always OK), {@code /readyz} (OK while the informers are healthy) and {@code /metrics}. */
final class HealthServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HealthServer.class);
    private static final int NO_BODY = -1;

    /** Each metrics response holds several megabytes until the client has read it. */
    static final int MAX_CONCURRENT_SCRAPES = 4;

    /** The default scrape timeout of Prometheus is 10 s. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    private final HttpServer server;
    private final UntrustedRequests requests;
    private final Semaphore scrapePermits = new Semaphore(MAX_CONCURRENT_SCRAPES);

    private HealthServer(HttpServer server, UntrustedRequests requests) {
        this.server = server;
        this.requests = requests;
    }

    /** Listens on all addresses; port 0 selects a free port. Fails if the port is in use. */
    static HealthServer listen(int port, BooleanSupplier ready, Supplier<String> metrics) throws IOException {
        return listen(port, ready, metrics, READ_TIMEOUT);
    }

    /** Listens, and disconnects clients that do not read the metrics within the timeout. */
    static HealthServer listen(int port, BooleanSupplier ready, Supplier<String> metrics, Duration readTimeout)
            throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(port), 0);
        var probes = new HealthServer(server, new UntrustedRequests(readTimeout));
        server.setExecutor(probes.requests);
        server.createContext("/livez", exchange -> sendHealth(exchange, true));
        server.createContext("/readyz", exchange -> sendHealth(exchange, ready.getAsBoolean()));
        server.createContext("/metrics", exchange -> probes.handleScrape(exchange, metrics));
        server.start();
        return probes;
    }

    int port() {
        return server.getAddress().getPort();
    }

    private static void sendHealth(HttpExchange exchange, boolean healthy) throws IOException {
        try (exchange) {
            byte[] text = (healthy ? "ok\n" : "not ready\n").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(
                    healthy ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_UNAVAILABLE, text.length);
            exchange.getResponseBody().write(text);
        }
    }

    private void handleScrape(HttpExchange exchange, Supplier<String> metrics) throws IOException {
        if (!scrapePermits.tryAcquire()) {
            try (exchange) {
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_UNAVAILABLE, NO_BODY);
            }
            return;
        }
        try {
            sendMetrics(exchange, metrics);
        } finally {
            scrapePermits.release();
        }
    }

    private void sendMetrics(HttpExchange exchange, Supplier<String> metrics) throws IOException {
        try (exchange) {
            byte[] text;
            try {
                text = metrics.get().getBytes(StandardCharsets.UTF_8);
            } catch (RuntimeException e) {
                LOG.error("failed to collect metrics", e);
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_INTERNAL_ERROR, NO_BODY);
                return;
            }
            exchange.getResponseHeaders().set("Content-Type", PrometheusTextFormatWriter.CONTENT_TYPE);

            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, text.length);
            // Write in chunks: the server keeps a buffer of twice the largest write while a connection is open.
            new ByteArrayInputStream(text).transferTo(exchange.getResponseBody());
        }
    }

    @Override
    public void close() {
        server.stop(0);
        requests.close();
    }
}
