package dev.rekindle.objectstore.remote;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.net.UntrustedRequests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;

/**
 * Serves a store over HTTPS with the protocol in the package documentation. Logs nothing, and responds to unsigned
 * requests with an empty 403.
 *
 * <p>Set {@link #PROPERTIES} before starting it, to limit the resources of slow or numerous clients.
 */
public final class StoreServer implements AutoCloseable {
    /** The maximum upload size per request. */
    public static final int PIECE = 4 << 20;

    /**
     * System properties to set before the first use of the JDK's server. They limit connections, headers, request time
     * and idle time, and enable TCP_NODELAY.
     */
    public static final Map<String, String> PROPERTIES = Map.of(
            "jdk.httpserver.maxConnections",
            "4096",
            "sun.net.httpserver.maxReqHeaderSize",
            "32768",
            "sun.net.httpserver.maxReqTime",
            "120",
            "sun.net.httpserver.idleInterval",
            "60",
            "sun.net.httpserver.nodelay",
            "true");

    /** At FINE the JDK logs request lines, including signatures. An unreferenced logger would lose its level. */
    private static final Logger JDK_LOG = Logger.getLogger("com.sun.net.httpserver");

    private static final int MAX_UPLOADS = 64;
    /** Well above a backup's longest pause, the ten-minute HashKV timeout. */
    static final Duration UPLOAD_IDLE_TIMEOUT = Duration.ofMinutes(30);

    private static final Duration IDLE_CHECK_INTERVAL = Duration.ofMinutes(1);
    private static final int FORBIDDEN = 403;
    private static final int INTERNAL = 500;
    private static final int OK = 200;

    /** The path of the liveness probe. It needs no signature. */
    public static final String LIVENESS_PATH = "/livez";

    /** Platform threads, because slow disk I/O on a virtual thread would block other virtual threads. */
    private static final int THREADS = 64;

    /** Keeps slow ticket holders of one directory (a namespace) from occupying all threads. */
    private static final int READS_PER_DIRECTORY = 48;

    private final UntrustedRequests unsigned = new UntrustedRequests(Duration.ofSeconds(10));
    private final Map<String, Semaphore> reads = new ConcurrentHashMap<>();
    private final HttpsServer server;
    private final ObjectStore store;
    private final PendingUploads uploads;
    private final ExecutorService threads;
    private final ScheduledExecutorService watch;

    private StoreServer(HttpsServer server, ObjectStore store, PendingUploads uploads) {
        this.server = server;
        this.store = store;
        this.uploads = uploads;
        this.threads = Executors.newFixedThreadPool(
                THREADS, Thread.ofPlatform().name("store-server-", 0).daemon().factory());
        this.watch = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name("store-server-watch").daemon().factory());
    }

    /**
     * Starts the server.
     *
     * @param address the listen address; port 0 picks a free port
     * @param store the store to serve; the server closes it
     * @param identity the server's certificate and key
     */
    public static StoreServer start(
            InetSocketAddress address, ObjectStore store, SSLContext identity, SharedSecret secret, InstantSource clock)
            throws IOException {
        JDK_LOG.setLevel(Level.INFO);
        var signature = new RequestSignature(secret);
        HttpsServer server = HttpsServer.create(address, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(identity));
        var uploads = new PendingUploads(MAX_UPLOADS, UPLOAD_IDLE_TIMEOUT, clock);
        var started = new StoreServer(server, store, uploads);
        var requests = new StoreRequestHandler(store, uploads);
        server.setExecutor(started.unsigned);
        server.createContext("/", exchange -> started.answer(exchange, signature, requests, clock));
        var _ = started.watch.scheduleWithFixedDelay(
                uploads::discardIdle,
                IDLE_CHECK_INTERVAL.toSeconds(),
                IDLE_CHECK_INTERVAL.toSeconds(),
                TimeUnit.SECONDS);
        server.start();
        return started;
    }

    /** Returns the listen address. */
    public InetSocketAddress address() {
        return server.getAddress();
    }

    private void answer(
            HttpExchange exchange, RequestSignature signature, StoreRequestHandler requests, InstantSource clock)
            throws IOException {
        // Close last, after any error response is sent.
        try (exchange) {
            dispatch(exchange, signature, requests, clock);
        }
    }

    private void dispatch(
            HttpExchange exchange, RequestSignature signature, StoreRequestHandler requests, InstantSource clock)
            throws IOException {
        try {
            String path = exchange.getRequestURI().getRawPath();
            String query =
                    Optional.ofNullable(exchange.getRequestURI().getRawQuery()).orElse("");
            if (LIVENESS_PATH.equals(path)) {
                exchange.getResponseHeaders().set("Connection", "close");
                exchange.sendResponseHeaders(OK, -1);
                return;
            }
            switch (signature.check(exchange.getRequestMethod(), path, query, clock.instant())) {
                case GOOD -> serve(exchange, requests, path, Query.parse(query));
                case EXPIRED, BAD -> forbid(exchange);
            }
        } catch (ObjectStoreException e) {
            sendError(exchange, e);
        } catch (IllegalArgumentException e) {
            sendError(
                    exchange,
                    new ObjectStoreException(
                            ObjectStoreException.Kind.UNSUPPORTED, "invalid request: " + e.getMessage()));
        } catch (IllegalStateException e) {
            sendError(
                    exchange,
                    new ObjectStoreException(
                            ObjectStoreException.Kind.UNAVAILABLE,
                            "the request cannot be served now: " + e.getMessage()));
        }
    }

    private void serve(HttpExchange exchange, StoreRequestHandler requests, String path, Query query)
            throws IOException {
        unsigned.trustCurrent();
        Optional<Semaphore> permits = query.optional("key")
                .filter(_ -> path.equals("/object"))
                .map(key -> reads.computeIfAbsent(
                        key.substring(0, key.indexOf('/') + 1), _ -> new Semaphore(READS_PER_DIRECTORY)));
        if (permits.isPresent() && !permits.get().tryAcquire()) {
            throw new ObjectStoreException(
                    ObjectStoreException.Kind.UNAVAILABLE, "too many concurrent reads from this directory; try again");
        }
        try {
            threads.submit(() -> {
                        requests.answer(exchange, path, query);
                        return null;
                    })
                    .get();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException failure -> throw failure;
                case RuntimeException failure -> throw failure;
                case null, default -> throw new IOException(e);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the server is stopping", e);
        } finally {
            permits.ifPresent(Semaphore::release);
        }
    }

    /**
     * Drains the body first. Otherwise a client with a wrong clock would see a broken connection instead of the 403.
     */
    private static void forbid(HttpExchange exchange) throws IOException {
        try (InputStream body = exchange.getRequestBody()) {
            byte[] buffer = new byte[4096];
            int left = PIECE;
            while (left > 0 && body.readNBytes(buffer, 0, buffer.length) > 0) {
                left -= buffer.length;
            }
        }
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(FORBIDDEN, -1);
    }

    /**
     * Sends an error response. If the response has already started, breaks the connection so that the client notices.
     */
    private static void sendError(HttpExchange exchange, ObjectStoreException failure) throws IOException {
        if (exchange.getResponseCode() >= 0) {
            throw failure;
        }
        byte[] answer = JsonMessages.write(JsonMessages.Failure.of(failure));
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(status(failure.kind()), answer.length);
        try (OutputStream body = exchange.getResponseBody()) {
            body.write(answer);
        }
    }

    /** Uses the status codes of object stores, for plain HTTP clients. */
    private static int status(ObjectStoreException.Kind kind) {
        return switch (kind) {
            case ALREADY_EXISTS -> 409;
            case NOT_FOUND -> 404;
            case CHANGED -> 412;
            case INVALID_RANGE -> 416;
            case DENIED -> FORBIDDEN;
            case NO_SPACE -> 507;
            case UNAVAILABLE, INTERRUPTED -> 503;
            case UNSUPPORTED -> 501;
            case OUTCOME_UNKNOWN -> INTERNAL;
        };
    }

    /** Closes connections, aborts incomplete uploads and closes the store. */
    @Override
    public void close() {
        watch.shutdownNow();
        server.stop(0);
        unsigned.close();
        threads.shutdownNow();
        uploads.close();
        store.close();
    }
}
