package dev.rekindle.objectstore;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.rekindle.testing.store.SessionKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;

/**
 * Fakes the credential services of AWS and Google Cloud and prints each granted request. Its ports are fixed because it
 * runs in its own network namespace.
 */
final class IdentityServices implements AutoCloseable {
    private static final int PORT = 1080;
    private static final int TLS_PORT = 1443;

    static final String ADDRESS = "127.0.0.1:" + PORT;
    static final String TLS_ADDRESS = "127.0.0.1:" + TLS_PORT;
    static final String TOKEN = "who-i-am";
    static final Duration LIFE = Duration.ofMinutes(15);

    /** The response to a request that has {@code proof} in a header or in its body. */
    private record Route(String proof, String answer) {}

    private final Map<String, Route> routes;
    private final List<HttpServer> servers;

    private IdentityServices(Map<String, Route> routes) throws IOException, NoSuchAlgorithmException {
        this.routes = routes;
        InetAddress loopback = InetAddress.getLoopbackAddress();
        HttpsServer tls = HttpsServer.create(new InetSocketAddress(loopback, TLS_PORT), 0, "/", this::answer);
        tls.setHttpsConfigurator(new HttpsConfigurator(SSLContext.getDefault()));
        servers = List.of(tls, HttpServer.create(new InetSocketAddress(loopback, PORT), 0, "/", this::answer));
        servers.forEach(HttpServer::start);
    }

    /** STS, the agent of Pod Identity, IMDSv2, and the portal of IAM Identity Center. */
    static IdentityServices ofAws(SessionKeys keys) throws IOException, NoSuchAlgorithmException {
        Instant end = Instant.now().plus(LIFE).truncatedTo(ChronoUnit.SECONDS);
        String sts = """
                <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials><AccessKeyId>%s</AccessKeyId>\
                <SecretAccessKey>%s</SecretAccessKey><SessionToken>%s</SessionToken><Expiration>%s</Expiration></Credentials>\
                </AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>""".formatted(keys.accessKey(), keys.secretKey(), keys.token(), end);
        String machine = """
                {"AccessKeyId": "%s", "SecretAccessKey": "%s", "Token": "%s", "Expiration": "%s"}""".formatted(keys.accessKey(), keys.secretKey(), keys.token(), end);
        String sso = """
                {"roleCredentials": {"accessKeyId": "%s", "secretAccessKey": "%s", "sessionToken": "%s", "expiration": %d}}""".formatted(keys.accessKey(), keys.secretKey(), keys.token(), end.toEpochMilli());
        return new IdentityServices(Map.of(
                "POST /", new Route(TOKEN, sts),
                "GET /v1/credentials", new Route(TOKEN, machine),
                "PUT /latest/api/token", new Route("", TOKEN),
                "GET /latest/meta-data/iam/security-credentials/", new Route(TOKEN, "node"),
                "GET /latest/meta-data/iam/security-credentials/node", new Route(TOKEN, machine),
                "GET /federation/credentials", new Route(TOKEN, sso)));
    }

    /** The metadata server, and the token service of workload identity federation. */
    static IdentityServices ofGoogle(String accessToken) throws IOException, NoSuchAlgorithmException {
        String token = """
                {"access_token": "%s", "expires_in": %d, "token_type": "Bearer",
                 "issued_token_type": "urn:ietf:params:oauth:token-type:access_token"}""".formatted(accessToken, LIFE.toSeconds());
        return new IdentityServices(Map.of(
                "GET /", new Route("[Google]", "computeMetadata/"),
                "GET /computeMetadata/v1/instance/service-accounts/default/token", new Route("[Google]", token),
                "POST /federate", new Route(TOKEN, token)));
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String request =
                    exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
            String shown = exchange.getRequestHeaders()
                    + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            Route route = routes.get(request);
            exchange.getResponseHeaders().set("Metadata-Flavor", "Google");
            if (route == null || !shown.contains(route.proof())) {
                exchange.sendResponseHeaders(route == null ? 404 : 401, -1);
                return;
            }
            System.out.println(request);
            byte[] body = route.answer().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(0));
    }
}
