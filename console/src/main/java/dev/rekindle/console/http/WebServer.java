package dev.rekindle.console.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Serves a handler with the JDK's HTTP server, on one virtual thread for each request. */
public final class WebServer implements AutoCloseable {
    private static final Map<String, String> SECURITY_HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "same-origin",
            "Cross-Origin-Opener-Policy",
            "same-origin",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Cache-Control",
            "no-store");

    static {
        // The JDK's server has only these process-wide settings. Without the first, each answer is delayed by 40 ms.
        System.getProperties().putIfAbsent("sun.net.httpserver.nodelay", "true");
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "60");
        System.getProperties().putIfAbsent("jdk.httpserver.maxConnections", "1024");
    }

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Origins origins;
    private final Function<Request, Response> handler;

    /** Binds the address and starts to answer. */
    public WebServer(InetSocketAddress address, Origins origins, Function<Request, Response> handler)
            throws IOException {
        this.origins = origins;
        this.handler = handler;
        this.server = HttpServer.create(address, 0);
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    public int port() {
        return server.getAddress().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Response response = respond(exchange);
            SECURITY_HEADERS.forEach(exchange.getResponseHeaders()::set);
            response.headers().forEach(exchange.getResponseHeaders()::set);
            byte[] body = exchange.getRequestMethod().equals("HEAD")
                    ? new byte[0]
                    : response.body().getBytes(UTF_8);
            exchange.sendResponseHeaders(response.status(), body.length == 0 ? -1 : body.length);
            if (body.length > 0) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    private Response respond(HttpExchange exchange) throws IOException {
        Request request;
        try {
            request = Request.read(exchange);
        } catch (IllegalArgumentException _) {
            return Response.text(400, "The request is malformed or too large.");
        }
        // The kubelet's probe names the pod's address.
        if (request.path().equals("/healthz")) {
            return Response.text(200, "ok");
        }
        if (origins.of(request).isEmpty()) {
            return Response.text(
                    421,
                    "The console does not answer under this host name. Use localhost, or in a cluster add the address to REKINDLE_CONSOLE_URLS.");
        }
        if (!List.of("GET", "HEAD", "POST").contains(request.method())) {
            return Response.text(405, "Use GET or POST.").withHeader("Allow", "GET, HEAD, POST");
        }
        return handler.apply(request);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
