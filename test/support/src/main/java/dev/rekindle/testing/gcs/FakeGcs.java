package dev.rekindle.testing.gcs;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.rekindle.testing.TestCa.PemPair;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * An in-memory Cloud Storage on 127.0.0.1 with fault injection: the part of the JSON API that backups need, a token
 * service and signed URLs.
 */
public final class FakeGcs implements AutoCloseable {
    /** Google's own log of requests is not one that hack/secrets has to search. */
    private static final Logger JDK_LOG = Logger.getLogger("com.sun.net.httpserver");

    static {
        JDK_LOG.setLevel(Level.INFO);
    }

    private static final int PIECE = 64 * 1024;

    private final HttpServer server;
    private final URI endpoint;
    private final ExecutorService threads =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());
    private final FakeTokenService signIn = new FakeTokenService();
    private final FakeApi api;
    private final FaultPlan faults = new FaultPlan();
    private final AtomicLong bytesSent = new AtomicLong();
    private final List<String> headers = new CopyOnWriteArrayList<>();

    /** Who is served. */
    public enum Access {
        /** Everybody, as an emulator does. */
        ANYBODY,
        /** Only requests with a token or a valid signature. */
        SIGNED_IN
    }

    private FakeGcs(HttpServer server, Access access, InstantSource clock) {
        this(
                server,
                URI.create((server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                        + server.getAddress().getPort()),
                access,
                clock);
    }

    private FakeGcs(HttpServer server, URI endpoint, Access access, InstantSource clock) {
        this.endpoint = endpoint;
        this.server = server;
        this.api = new FakeApi(access, clock, signIn, endpoint().toString());
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    /** Starts a server without buckets. */
    public static FakeGcs start(Access access) {
        return start(access, InstantSource.system());
    }

    public static FakeGcs start(Access access, InstantSource clock) {
        try {
            return new FakeGcs(HttpServer.create(anyPort(), 0), access, clock);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static FakeGcs startTls(PemPair certificate, Access access) {
        try {
            HttpsServer server = HttpsServer.create(anyPort(), 0);
            server.setHttpsConfigurator(new HttpsConfigurator(ServerTls.context(certificate)));
            return new FakeGcs(server, access, InstantSource.system());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Starts a server under Google's host name and port, for a process with its own network namespace and hosts file.
     */
    public static FakeGcs startAsGoogle(PemPair certificate) throws IOException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 443), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(ServerTls.context(certificate)));
        return new FakeGcs(
                server, URI.create("https://storage.googleapis.com"), Access.SIGNED_IN, InstantSource.system());
    }

    public URI endpoint() {
        return endpoint;
    }

    /** Creates an empty bucket, replacing any with that name. */
    public FakeGcs withBucket(String name) {
        api.newBucket(name);
        return this;
    }

    /** Adds fields such as {@code versioning} to a bucket's metadata. */
    public void describe(String bucket, Map<String, Object> fields) {
        api.bucket(bucket).settings(fields);
    }

    /** Makes a bucket ignore preconditions, as some emulators do. */
    public void ignorePreconditions(String bucket) {
        api.bucket(bucket).ignorePreconditions();
    }

    /** Returns the names in a bucket, in order. */
    public List<String> names(String bucket) {
        return api.bucket(bucket).all().stream().map(FakeObject::name).toList();
    }

    public Optional<byte[]> bytes(String bucket, String name) {
        return api.bucket(bucket).find(name, Map.of()).map(FakeObject::bytes);
    }

    /** Creates or replaces an object, like another client. */
    public void put(String bucket, String name, byte[] bytes) {
        FakeObject _ = api.bucket(bucket)
                .put(name, bytes, "application/octet-stream", Map.of(), Map.of())
                .orElseThrow();
    }

    /** Counts uploads that are neither completed nor cancelled. */
    public long openUploads() {
        return api.openUploads();
    }

    /** Injects a fault into the {@code first}-th to {@code last}-th following request of a kind, counted from 1. */
    public void fault(GcsCall call, int first, int last, GcsFault fault) {
        faults.plan(call, first, last, fault);
    }

    /** Counts how often this fault was injected. */
    public int injectedFaults(GcsCall call, GcsFault fault) {
        return faults.struck(call, fault);
    }

    /** Removes all faults. */
    public void clearFaults() {
        faults.clear();
    }

    /** Returns how many requests of a kind there were. */
    public int requestCount(GcsCall call) {
        return faults.seen(call);
    }

    /** Counts the response bytes written to the network. */
    public long bytesSent() {
        return bytesSent.get();
    }

    /** Every header of every request, one a line. */
    public List<String> headers() {
        return List.copyOf(headers);
    }

    /** Writes the JSON key of a service account that gets its tokens here; an older key of it is revoked. */
    public void writeKey(Path file, String account) {
        signIn.writeKey(file, account, endpoint() + "/token");
    }

    /** Returns a token with full access. */
    public String newToken() {
        return signIn.newToken();
    }

    /** All tokens are refused from now on. */
    public void revokeTokens() {
        signIn.revokeTokens();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }

    private static InetSocketAddress anyPort() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            GcsRequest request = GcsRequest.of(exchange);
            request.headers().forEach((name, values) -> headers.add(name + ": " + values));
            Optional<GcsFault> fault = faults.next(request.call());
            if (fault.isEmpty()) {
                send(exchange, api.answer(request, request.bytesIfSession()), Integer.MAX_VALUE);
                return;
            }
            switch (fault.get()) {
                case GcsFault.Responds(int status, String body, Map<String, String> more) -> {
                    request.body().readAllBytes();
                    send(
                            exchange,
                            new FakeResponse(status, more, body.getBytes(StandardCharsets.UTF_8)),
                            Integer.MAX_VALUE);
                }
                case GcsFault.Disconnects() -> {}
                case GcsFault.DropsResponse() -> api.answer(request, request.bytesIfSession());
                case GcsFault.TruncatesRequest(int bytes) -> api.answer(request, request.bytes(bytes));
                case GcsFault.TruncatesResponse(int bytes) ->
                    send(exchange, api.answer(request, request.bytesIfSession()), bytes);
                case GcsFault.ReportsWrongChecksum() ->
                    send(exchange, otherChecksum(api.answer(request, request.bytesIfSession())), Integer.MAX_VALUE);
                case GcsFault.FlipsABit() ->
                    send(exchange, flipped(api.answer(request, request.bytesIfSession())), Integer.MAX_VALUE);
            }
        }
    }

    private void send(HttpExchange exchange, FakeResponse answer, int most) throws IOException {
        answer.headers().forEach(exchange.getResponseHeaders()::set);
        byte[] body = answer.body();
        exchange.sendResponseHeaders(answer.status(), body.length == 0 ? -1 : body.length);
        // Writes in chunks to notice when the client disconnects.
        int length = Math.min(body.length, most);
        for (int at = 0; at < length; at += PIECE) {
            int piece = Math.min(PIECE, length - at);
            exchange.getResponseBody().write(body, at, piece);
            bytesSent.addAndGet(piece);
        }
    }

    private static FakeResponse otherChecksum(FakeResponse answer) {
        String text = new String(answer.body(), StandardCharsets.UTF_8);
        return answer.withBody(text.replaceAll("\"crc32c\":\"[^\"]*\"", "\"crc32c\":\"AAAAAA==\"")
                .getBytes(StandardCharsets.UTF_8));
    }

    private static FakeResponse flipped(FakeResponse answer) {
        byte[] bytes = answer.body().clone();
        bytes[bytes.length / 2] ^= 1;
        return answer.withBody(bytes);
    }
}
