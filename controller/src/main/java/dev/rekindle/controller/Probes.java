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

/**
 * Answers the kubelet: {@code /livez} as long as this process can answer at all, {@code /readyz} while it hears of every change; and Prometheus:
 * {@code /metrics}.
 */
final class Probes implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Probes.class);
    private static final int NO_BODY = -1;

    /** Each answer of metrics is held, some megabytes of it, until the one who asked has read it. */
    static final int METRICS_AT_ONCE = 4;

    /** Prometheus itself gives up after 10 s, unless it is told otherwise. */
    private static final Duration READ_WITHIN = Duration.ofSeconds(30);

    private final HttpServer server;
    private final UntrustedRequests requests;
    private final Semaphore answers = new Semaphore(METRICS_AT_ONCE);

    private Probes(HttpServer server, UntrustedRequests requests) {
        this.server = server;
        this.requests = requests;
    }

    /** Listens on all addresses; port 0 is any that is free. Fails where the port is taken. */
    static Probes listen(int port, BooleanSupplier ready, Supplier<String> metrics) throws IOException {
        return listen(port, ready, metrics, READ_WITHIN);
    }

    /** As above; who has not read the metrics within this time is cut off. */
    static Probes listen(int port, BooleanSupplier ready, Supplier<String> metrics, Duration readWithin)
            throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(port), 0);
        var probes = new Probes(server, new UntrustedRequests(readWithin));
        server.setExecutor(probes.requests);
        server.createContext("/livez", exchange -> answer(exchange, true));
        server.createContext("/readyz", exchange -> answer(exchange, ready.getAsBoolean()));
        server.createContext("/metrics", exchange -> probes.limited(exchange, metrics));
        server.start();
        return probes;
    }

    /** Where it listens. */
    int port() {
        return server.getAddress().getPort();
    }

    private static void answer(HttpExchange exchange, boolean well) throws IOException {
        try (exchange) {
            byte[] text = (well ? "ok\n" : "not ready\n").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(
                    well ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_UNAVAILABLE, text.length);
            exchange.getResponseBody().write(text);
        }
    }

    private void limited(HttpExchange exchange, Supplier<String> metrics) throws IOException {
        if (!answers.tryAcquire()) {
            try (exchange) {
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_UNAVAILABLE, NO_BODY);
            }
            return;
        }
        try {
            measured(exchange, metrics);
        } finally {
            answers.release();
        }
    }

    private void measured(HttpExchange exchange, Supplier<String> metrics) throws IOException {
        try (exchange) {
            byte[] text;
            try {
                text = metrics.get().getBytes(StandardCharsets.UTF_8);
            } catch (RuntimeException e) {
                LOG.error("the metrics cannot be made", e);
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_INTERNAL_ERROR, NO_BODY);
                return;
            }
            exchange.getResponseHeaders().set("Content-Type", PrometheusTextFormatWriter.CONTENT_TYPE);

            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, text.length);
            // In pieces: the server keeps twice the largest write for as long as a connection is open.
            new ByteArrayInputStream(text).transferTo(exchange.getResponseBody());
        }
    }

    @Override
    public void close() {
        server.stop(0);
        requests.close();
    }
}
