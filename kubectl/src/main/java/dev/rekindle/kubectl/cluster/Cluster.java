package dev.rekindle.kubectl.cluster;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rekindle.kubectl.failure.PluginException;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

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
     */
    public static Cluster connect(ConnectionSettings settings, Map<String, String> environment, boolean interactive) {
        Kubeconfig kubeconfig = Kubeconfig.read(settings, environment);
        // A later operator may report values that this version does not know.
        var mapper = new ObjectMapper().enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL);
        try {
            return new Cluster(
                    new KubernetesClientBuilder()
                            .withConfig(ClientConfig.of(kubeconfig, settings, environment, interactive))
                            .withHttpClientFactory(new KubeconfigTrust())
                            .withKubernetesSerialization(new KubernetesSerialization(mapper, true))
                            .build(),
                    kubeconfig.context());
        } catch (GeneralSecurityException | KubernetesClientException | IllegalArgumentException _) {
            // The messages of libraries may quote a password or a key.
            throw Kubeconfig.invalid("the address, proxy, certificate or key of context '" + kubeconfig.context()
                    + "' is invalid or not supported");
        }
    }

    /** Returns the client once the server has answered. It would retry a silent server for several timeouts. */
    public KubernetesClient client() {
        if (!answered) {
            send("/version");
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
        HttpResponse<byte[]> response = send(path);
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

    private HttpResponse<byte[]> send(String path) {
        var request = client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(client.getMasterUrl() + path.substring(1))
                .build();
        CompletableFuture<HttpResponse<byte[]>> pending = client.getHttpClient().sendAsync(request, byte[].class);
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
