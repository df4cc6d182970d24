package dev.rekindle.kubectl.cluster;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.tls.CaFileTrust;
import dev.rekindle.common.tls.Trust;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.proxy.ProxyException;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import javax.net.ssl.TrustManager;

/** A connection to the API server of one context. */
public final class Cluster implements AutoCloseable {
    /** The operator's namespace. */
    public static final String SYSTEM_NAMESPACE = "rekindle-system";

    /** The path of Rekindle's API group. */
    public static final String API = "/apis/rekindle.dev/v1alpha1";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final KubernetesClient client;
    private final RequestFailures failures;
    private volatile boolean answered;

    private Cluster(KubernetesClient client, String context) {
        this.client = client;
        this.failures = new RequestFailures(
                context, client.getMasterUrl().getAuthority().replaceFirst(".*@", ""), client.getNamespace());
    }

    /**
     * Reads the kubeconfig and logs in. It sends no request yet.
     *
     * @param interactive whether a login program may ask the user
     * @param longLived whether to avoid HTTP/2. The JDK keeps sending all requests into its one connection after that has
     *     silently died, for example while a laptop slept.
     */
    public static Cluster connect(
            ConnectionSettings settings,
            Map<String, String> environment,
            BooleanSupplier interactive,
            boolean longLived) {
        Kubeconfig kubeconfig = Kubeconfig.read(settings, environment);
        try {
            return new Cluster(
                    newClient(ClientConfig.transport(kubeconfig, settings, environment, interactive, longLived)),
                    kubeconfig.context());
        } catch (ProxyException e) {
            throw new PluginException(ExitCode.USAGE, "BadKubeconfig", String.valueOf(e.getMessage()), e.next());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException | KubernetesClientException | IllegalArgumentException _) {
            // The messages of libraries may quote a password or a key.
            throw Kubeconfig.invalid("the address, certificate or key of context '" + kubeconfig.context()
                    + "' is invalid or not supported");
        }
    }

    /** Connects without credentials, for a server that acts only {@linkplain #withToken as its users}. */
    public static Cluster connectWithoutLogin(String name, String server, Path caFile, Duration requestTimeout) {
        Config config = ClientConfig.of(server, "default", requestTimeout);
        config.setHttp2Disable(true);
        try {
            var _ = Trust.only(Files.readAllBytes(caFile)); // fails at the start, not at the first request
            TrustManager[] trust = {new CaFileTrust(caFile, false)};
            return new Cluster(
                    newClient(
                            new ClusterTransport(config, trust, Optional.empty(), Optional.empty(), Optional.empty())),
                    name);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException("invalid CA", e);
        }
    }

    private static KubernetesClient newClient(ClusterTransport transport) throws GeneralSecurityException {
        // A later operator may report values that this version does not know.
        var mapper = new ObjectMapper().enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL);
        return transport
                .open()
                .withKubernetesSerialization(new KubernetesSerialization(mapper, true))
                .build();
    }

    /** Returns a view that sends a bearer token. It shares this connection, so close only the original. */
    public Cluster withToken(String token) {
        HttpClient http = client.getHttpClient()
                .newBuilder()
                .addOrReplaceInterceptor(TokenRefreshInterceptor.NAME, new Interceptor() {
                    @Override
                    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                        builder.setHeader("Authorization", "Bearer " + token);
                    }
                })
                .build();
        return new Cluster(
                new KubernetesClientImpl(
                        http, client.getConfiguration(), () -> Runnable::run, client.getKubernetesSerialization()),
                context());
    }

    /** Returns the API server's host and port. */
    public String address() {
        return failures.address();
    }

    /** Returns the client once the server has answered. It would retry a silent server for several timeouts. */
    public KubernetesClient client() {
        if (!answered) {
            send(request("/version"));
        }
        return client;
    }

    /** Returns the chosen namespace, or else the context's, or else {@code default}. */
    public String namespace() {
        return client.getNamespace();
    }

    /** Returns the name of the context. */
    public String context() {
        return failures.context();
    }

    /** Throws unless Rekindle's CRDs are served. Without them, a GET of any name would only report "not found". */
    public void requireInstalled() {
        if (get(API).isMissingNode()) {
            throw failures.notInstalled();
        }
    }

    /** Reads a path as JSON, which starts much faster than typed resources. Returns a missing node for 404. */
    public JsonNode get(String path) {
        return parse(send(request(path)));
    }

    /** Posts JSON, such as an access review, and returns the answer as {@link #get} does. */
    public JsonNode post(String path, Map<String, ?> body) {
        return parse(send(
                request(path).post("application/json", JSON.valueToTree(body).toString())));
    }

    /** Sends bytes, and returns any answer but that of a failed login. */
    public HttpResponse<byte[]> exchange(String method, String path, String accept, String contentType, byte[] body) {
        HttpRequest.Builder request = request(path).header("Accept", accept);
        // Only post() takes bytes. A stream could not be sent again after a failure.
        HttpResponse<byte[]> response = send(
                body.length == 0 ? request : request.post(contentType, body).method(method, contentType, null));
        if (response.code() == 401) {
            throw failures.rejected(response.code(), response.message());
        }
        return response;
    }

    private JsonNode parse(HttpResponse<byte[]> response) {
        if (response.code() == 404) {
            return JSON.missingNode();
        }
        try {
            JsonNode body = JSON.readTree(response.body());
            if (response.isSuccessful()) {
                return body;
            }
            throw failures.rejected(response.code(), body.path("message").asText(response.message()));
        } catch (IOException e) {
            throw response.isSuccessful()
                    ? failures.unanswered(e)
                    : failures.rejected(response.code(), response.message());
        }
    }

    private HttpRequest.Builder request(String path) {
        return client.getHttpClient().newHttpRequestBuilder().uri(client.getMasterUrl() + path.substring(1));
    }

    private HttpResponse<byte[]> send(HttpRequest.Builder request) {
        CompletableFuture<HttpResponse<byte[]>> pending =
                client.getHttpClient().sendAsync(request.build(), byte[].class);
        int timeout = client.getConfiguration().getRequestTimeout();
        try {
            HttpResponse<byte[]> response = timeout == 0 ? pending.get() : pending.get(timeout, TimeUnit.MILLISECONDS);
            answered = true;
            return response;
        } catch (ExecutionException | TimeoutException e) {
            throw failures.unanswered(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw PluginException.interrupted();
        } finally {
            pending.cancel(true);
        }
    }

    /** Converts JSON that was read here into a type of the module {@code api}. */
    public <T> T convert(JsonNode json, Class<T> type) {
        return client.getKubernetesSerialization().convertValue(json, type);
    }

    /** Translates a failed request. */
    public PluginException explain(KubernetesClientException failure) {
        if (failure.getCode() <= 0) {
            return failures.unanswered(failure);
        }
        return failures.rejected(
                failure.getCode(),
                String.valueOf(
                        failure.getStatus() == null
                                ? failure.getMessage()
                                : failure.getStatus().getMessage()));
    }

    @Override
    public void close() {
        client.close();
    }
}
