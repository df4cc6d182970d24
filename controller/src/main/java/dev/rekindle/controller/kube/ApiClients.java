package dev.rekindle.controller.kube;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.okhttp.OkHttpClientFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import okhttp3.Call;
import okhttp3.EventListener;
import okhttp3.OkHttpClient;

/**
 * Makes clients that notice when the other end has gone without a word, as that of a machine without power has: a watch that hears nothing looks like one
 * to which nothing happens (docs/decisions/0015). They also read what a later release has written ({@link UnknownValues}).
 */
public final class ApiClients {
    /**
     * How long a client waits for the other end.
     *
     * @param ping over each connection; without an answer until the next one it is given up, and work goes on over another
     * @param answer for a whole answer, its body included, which fabric8 itself waits for without end; not for watches
     */
    public record Patience(Duration ping, Duration answer) {
        /** 10 s and a minute. */
        public static final Patience USUAL = new Patience(Duration.ofSeconds(10), Duration.ofMinutes(1));
    }

    private ApiClients() {}

    /** A client as this configuration says; the caller closes it. */
    public static KubernetesClient of(Config config) {
        return of(config, Patience.USUAL);
    }

    /** The same with another patience. */
    public static KubernetesClient of(Config config, Patience patience) {
        return new KubernetesClientBuilder()
                .withKubernetesSerialization(UnknownValues.serialization())
                .withHttpClientFactory(new OkHttpClientFactory() {
                    @Override
                    protected void additionalConfig(OkHttpClient.Builder builder) {
                        builder.callTimeout(patience.answer()).eventListener(new LongWatches());
                    }
                })
                .withConfig(new ConfigBuilder(config)
                        .withWebsocketPingInterval(patience.ping().toMillis())
                        .build())
                .build();
    }

    /** Behind a proxy without WebSockets a watch is one long answer. Informers end theirs within ten minutes. */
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
