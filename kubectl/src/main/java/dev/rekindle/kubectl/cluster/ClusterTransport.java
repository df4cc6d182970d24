package dev.rekindle.kubectl.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.proxy.ProxyException;
import dev.rekindle.kubectl.proxy.ProxyServer;
import dev.rekindle.kubectl.proxy.Tunnel;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.StandardWebSocketBuilder;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketResponse;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientImpl;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** Sends fabric8's requests as kubectl would: with its CAs, proxy and TLS name, and a login that is renewed. */
final class ClusterTransport implements HttpClient.Factory {
    private final Config config;
    private final TrustManager[] trust;
    private final Optional<String> serverName;
    private final Optional<ExecLogin> login;
    private final Optional<Tunnel> tunnel;
    private @Nullable JdkHttpClientImpl connections;

    ClusterTransport(
            Config config,
            TrustManager[] trust,
            Optional<ProxyServer> proxy,
            Optional<String> serverName,
            Optional<ExecLogin> login)
            throws IOException {
        this.config = config;
        this.trust = trust;
        this.serverName = serverName;
        this.login = login;
        tunnel = proxy.isPresent() || serverName.isPresent()
                ? Optional.of(new Tunnel(URI.create(config.getMasterUrl()), proxy))
                : Optional.empty();
    }

    /** Logs in, and reads the key. It sends no request yet. */
    KubernetesClientBuilder open() throws GeneralSecurityException {
        connections(credentials());
        return new KubernetesClientBuilder().withConfig(config).withHttpClientFactory(this);
    }

    private JsonNode credentials() {
        return login.map(ExecLogin::credentials).orElseGet(MissingNode::getInstance);
    }

    /** A new certificate needs new connections and TLS sessions. The old ones finish their requests and are collected. */
    private synchronized JdkHttpClientImpl connections(JsonNode credentials) throws GeneralSecurityException {
        String certificate = credentials.path("clientCertificateData").asText("");
        if (login.isPresent() && !certificate.equals(Objects.toString(config.getClientCertData(), ""))) {
            config.setClientCertData(certificate.isEmpty() ? null : certificate);
            config.setClientKeyData(credentials.path("clientKeyData").textValue());
            connections = null;
        }
        if (connections == null) {
            if (config.getClientCertData() != null) {
                // fabric8 takes every PKCS #8 key for RSA.
                config.setClientKeyAlgo(CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(
                                config.getClientCertData().getBytes(UTF_8)))
                        .getPublicKey()
                        .getAlgorithm());
            }
            var builder = (StandardHttpClientBuilder<?, ?, ?>) new JdkHttpClientFactory().newBuilder(config);
            if (!config.isTrustCerts()) {
                builder.sslContext(builder.getKeyManagers(), trust);
            }
            tunnel.map(Tunnel::address).ifPresent(builder::proxyAddress);
            connections = (JdkHttpClientImpl) builder.build();
        }
        return connections;
    }

    private CompletableFuture<HttpResponse<AsyncBody>> send(
            StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer, boolean mayLogIn) {
        try {
            JsonNode credentials = credentials();
            return connections(credentials)
                    .consumeBytesDirect(
                            complete(request, credentials.path("token").asText("")), consumer)
                    .exceptionallyCompose(failure -> CompletableFuture.failedFuture(explain(failure)))
                    .thenCompose(response -> {
                        if (response.code() != HttpURLConnection.HTTP_UNAUTHORIZED || !mayLogIn) {
                            return CompletableFuture.completedFuture(response);
                        }
                        // The server has not acted on the request, so even a write can be repeated.
                        response.body().cancel();
                        return CompletableFuture.completedFuture(credentials)
                                .thenComposeAsync(
                                        rejected -> {
                                            login.orElseThrow().discard(rejected);
                                            return send(request, consumer, false);
                                        },
                                        Thread::startVirtualThread);
                    });
        } catch (PluginException e) {
            return CompletableFuture.failedFuture(e);
        } catch (GeneralSecurityException | KubernetesClientException | IllegalArgumentException _) {
            // The messages of libraries may quote a token or a key.
            return CompletableFuture.failedFuture(
                    Kubeconfig.invalid("the address, tls-server-name, token, certificate or key is invalid"));
        }
    }

    private StandardHttpRequest complete(StandardHttpRequest request, String token) {
        StandardHttpRequest.Builder copy = request.newBuilder();
        if (!token.isEmpty() && request.headers("Authorization").isEmpty()) {
            copy.setHeader("Authorization", "Bearer " + token);
        }
        tunnel.flatMap(Tunnel::authorization).ifPresent(value -> copy.setHeader("Proxy-Authorization", value));
        // The JDK sends and verifies only the URL's host. The tunnel still leads to the server's address.
        serverName.ifPresent(name -> copy.uri(
                request.uri().toString().replaceFirst("//(\\[.*?]|[^:/]+)", "//" + Matcher.quoteReplacement(name))));
        return copy.build();
    }

    private Throwable explain(Throwable failure) {
        Throwable cause = tunnel.<Throwable>flatMap(Tunnel::failure).orElse(failure);
        // fabric8 repeats a request after an IOException, and a wrong password could lock the account.
        return cause instanceof ProxyException proxy && proxy.isAboutLogin() ? new UncheckedIOException(proxy) : cause;
    }

    private synchronized void disconnect() {
        if (connections != null) {
            connections.close();
        }
        tunnel.ifPresent(Tunnel::close);
    }

    @Override
    public HttpClient.Builder newBuilder() {
        return new ClientBuilder();
    }

    @Override
    public HttpClient.Builder newBuilder(Config settings) {
        HttpClient.Builder builder = newBuilder();
        builder.tag(settings.getRequestConfig());
        HttpClientUtils.createApplicableInterceptors(settings, this).forEach(builder::addOrReplaceInterceptor);
        return builder;
    }

    private final class ClientBuilder extends StandardHttpClientBuilder<Client, ClusterTransport, ClientBuilder> {
        ClientBuilder() {
            super(ClusterTransport.this);
        }

        @Override
        public HttpClient build() {
            return new Client(this, client == null ? new AtomicBoolean() : client.getClosed());
        }

        @Override
        protected ClientBuilder newInstance(ClusterTransport factory) {
            return new ClientBuilder();
        }
    }

    /** Keeps fabric8's interceptors and retries above connections that can be replaced. */
    private final class Client extends StandardHttpClient<Client, ClusterTransport, ClientBuilder> {
        Client(ClientBuilder builder, AtomicBoolean closed) {
            super(builder, closed);
        }

        @Override
        public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
                StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
            return send(request, consumer, login.isPresent());
        }

        @Override
        public CompletableFuture<WebSocketResponse> buildWebSocketDirect(
                StandardWebSocketBuilder request, WebSocket.Listener listener) {
            throw new UnsupportedOperationException("the plugin polls, and opens no WebSocket");
        }

        @Override
        protected void doClose() {
            disconnect();
        }
    }
}
