package dev.rekindle.kubectl.images;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;

/** Puts TLS and a login before a registry. A token is valid for three requests. */
final class RegistryGateway implements AutoCloseable {
    static final String PASSWORD = "pass:wörd";
    static final String AUTH = Base64.getEncoder().encodeToString(("anna:" + PASSWORD).getBytes(UTF_8));

    private final HttpsServer server =
            HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final AtomicInteger served = new AtomicInteger();

    /** Starts to serve. {@code HOST} in the challenge stands for the gateway's address. */
    RegistryGateway(TestRegistry registry, SSLContext tls, String challenge) throws IOException {
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/token", this::issueToken);
        server.createContext("/v2", exchange -> {
            byte[] body = exchange.getRequestBody().readAllBytes();
            if (presents(exchange, challenge.startsWith("Basic") ? "Basic " + AUTH : "Bearer " + token())) {
                served.incrementAndGet();
                forward(exchange, body, registry);
            } else {
                exchange.getResponseHeaders().add("WWW-Authenticate", challenge.replace("HOST", host()));
                reply(exchange, 401, "");
            }
        });
        server.start();
    }

    String host() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    private String token() {
        return "token-" + served.get() / 3;
    }

    private void issueToken(HttpExchange exchange) throws IOException {
        String parameters = exchange.getRequestURI().getQuery()
                + URLDecoder.decode(new String(exchange.getRequestBody().readAllBytes(), UTF_8), UTF_8);
        boolean refreshes = parameters.endsWith("refresh_token=" + PASSWORD);
        if (parameters.contains("service=test&scope=repository:team/rekindle/controller:pull,push")
                && (refreshes || presents(exchange, "Basic " + AUTH))) {
            reply(exchange, 200, "{\"%s\": \"%s\"}".formatted(refreshes ? "access_token" : "token", token()));
        } else {
            reply(exchange, 401, "denied");
        }
    }

    private void forward(HttpExchange exchange, byte[] body, TestRegistry registry) throws IOException {
        var request = HttpRequest.newBuilder(URI.create("http://" + registry.host() + exchange.getRequestURI()))
                .method(exchange.getRequestMethod(), BodyPublishers.ofByteArray(body));
        HttpResponse<String> response =
                client.sendAsync(request.build(), BodyHandlers.ofString()).join();
        for (String header : List.of("Location", "Docker-Content-Digest")) {
            response.headers()
                    .firstValue(header)
                    .ifPresent(value -> exchange.getResponseHeaders().add(header, value));
        }
        reply(exchange, response.statusCode(), response.body());
    }

    private static boolean presents(HttpExchange exchange, String authorization) {
        return authorization.equals(exchange.getRequestHeaders().getFirst("Authorization"));
    }

    private static void reply(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
            if (!body.isEmpty()) {
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
        client.close();
    }
}
