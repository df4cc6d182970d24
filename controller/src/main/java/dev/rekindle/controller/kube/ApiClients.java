package dev.rekindle.controller.kube;

import dev.rekindle.common.tls.CaFileTrust;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.okhttp.OkHttpClientFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.TrustManager;
import okhttp3.Call;
import okhttp3.EventListener;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;

/**
 * Creates Kubernetes clients that detect dead connections, for example after a power loss. A dead watch otherwise looks
 * like an idle one (docs/decisions/0015). The clients also tolerate resources written by a later release ({@link
 * UnknownEnumValues}).
 */
public final class ApiClients {
    /**
     * The timeouts of a client.
     *
     * @param ping the ping interval; a connection is replaced if it does not respond before the next ping
     * @param response the limit for a response including its body, for which fabric8 has none; watches are exempt
     */
    public record ClientTimeouts(Duration ping, Duration response) {
        public static final ClientTimeouts DEFAULT = new ClientTimeouts(Duration.ofSeconds(10), Duration.ofMinutes(1));
    }

    private ApiClients() {}

    /** Creates a client, which the caller must close. */
    public static KubernetesClient of(Config config) {
        return of(config, ClientTimeouts.DEFAULT);
    }

    /** Creates a client with custom timeouts. */
    public static KubernetesClient of(Config config, ClientTimeouts timeouts) {
        return of(config, timeouts, _ -> {});
    }

    /**
     * Creates a client for one of the API servers behind the configured address. A certificate for that address is
     * accepted too: on OpenShift and kOps, it does not name the IP of the server itself.
     */
    public static KubernetesClient ofServer(Config config, String url) {
        String common = HttpUrl.get(config.getMasterUrl()).host();
        return of(new ConfigBuilder(config).withMasterUrl(url).build(), ClientTimeouts.DEFAULT, builder -> {
            HostnameVerifier names = builder.build().hostnameVerifier();
            builder.hostnameVerifier((host, session) -> names.verify(host, session) || names.verify(common, session));
        });
    }

    private static KubernetesClient of(Config config, ClientTimeouts timeouts, Consumer<OkHttpClient.Builder> extra) {
        return new KubernetesClientBuilder()
                .withKubernetesSerialization(UnknownEnumValues.serialization())
                .withHttpClientFactory(new OkHttpClientFactory() {
                    @Override
                    protected void additionalConfig(OkHttpClient.Builder builder) {
                        builder.callTimeout(timeouts.response()).eventListener(new LongWatches());
                        extra.accept(builder);
                    }
                })
                .withHttpClientBuilderConsumer(builder -> followCaFile(config, builder))
                .withConfig(new ConfigBuilder(config)
                        .withWebsocketPingInterval(timeouts.ping().toMillis())
                        .build())
                .build();
    }

    /** fabric8 reads a pod's token again, but not its CA. */
    private static void followCaFile(Config config, HttpClient.Builder builder) {
        if (config.getCaCertFile() != null && config.getCaCertData() == null && !config.isTrustCerts()) {
            builder.sslContext(
                    ((StandardHttpClientBuilder<?, ?, ?>) builder).getKeyManagers(),
                    new TrustManager[] {new CaFileTrust(Path.of(config.getCaCertFile()), true)});
        }
    }

    /** Behind a proxy without WebSockets, a watch is one long response. Informers end theirs within ten minutes. */
    private static final class LongWatches extends EventListener {
        private static final long MINUTES = 11;

        @Override
        public void callStart(Call call) {
            if ("true".equals(call.request().url().queryParameter("watch"))) {
                call.timeout().timeout(MINUTES, TimeUnit.MINUTES);
            }
        }
    }
}
