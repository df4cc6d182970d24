package dev.rekindle.kubectl.cluster;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rekindle.kubectl.failure.ExitCode;
import dev.rekindle.kubectl.failure.PluginException;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Map;

/** A connection to the API server of one context. */
public final class Cluster implements AutoCloseable {
    /** The operator's namespace. */
    public static final String SYSTEM_NAMESPACE = "rekindle-system";

    private final KubernetesClient client;

    private Cluster(KubernetesClient client) {
        this.client = client;
    }

    /** Reads the kubeconfig and logs in. It sends no request yet. */
    public static Cluster connect(ConnectionSettings settings, Map<String, String> environment) {
        // A later operator may report values that this version does not know.
        var mapper = new ObjectMapper().enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL);
        return new Cluster(new KubernetesClientBuilder()
                .withConfig(Kubeconfig.load(settings, environment))
                .withHttpClientFactory(new JdkHttpClientFactory())
                .withKubernetesSerialization(new KubernetesSerialization(mapper, true))
                .build());
    }

    public KubernetesClient client() {
        return client;
    }

    /** Returns the chosen namespace, or else the context's, or else {@code default}. */
    public String namespace() {
        return client.getNamespace();
    }

    /** Returns the name of the context. */
    public String context() {
        return client.getConfiguration().getCurrentContext().getName();
    }

    /** Throws unless Rekindle's CRDs are served. Without them, a GET of any name would only report "not found". */
    public void requireInstalled() {
        if (client.raw("/apis/rekindle.dev/v1alpha1") == null) {
            throw notInstalled();
        }
    }

    PluginException notInstalled() {
        return new PluginException(
                ExitCode.TARGET,
                "NotInstalled",
                "Rekindle is not installed in the cluster of context '" + context() + "': its CRDs are missing",
                "kubectl rekindle install --help");
    }

    /** Translates a failed request. */
    public PluginException explain(KubernetesClientException failure) {
        return new PluginException(
                ExitCode.ENVIRONMENT, "RequestFailed", String.valueOf(failure.getMessage()), "kubectl cluster-info");
    }

    @Override
    public void close() {
        client.close();
    }
}
