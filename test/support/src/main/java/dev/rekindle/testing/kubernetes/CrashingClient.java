package dev.rekindle.testing.kubernetes;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A client that simulates a killed process: it fails permanently after a number of writes. Dry runs do not count.
 * Thread-safe.
 */
public final class CrashingClient implements AutoCloseable {
    private final KubernetesClient client;
    private final AtomicInteger left;

    private CrashingClient(KubernetesClient client, AtomicInteger left) {
        this.client = client;
        this.left = left;
    }

    /** Creates a client that allows this many writes. The caller closes it. */
    public static CrashingClient of(Config config, int writes) {
        var left = new AtomicInteger(writes);
        var killing = new Interceptor() {
            @Override
            public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                boolean write = !"GET".equals(request.method())
                        && !request.uri().toString().contains("dryRun");
                if (left.get() < 0 || (write && left.decrementAndGet() < 0)) {
                    throw new Killed();
                }
            }
        };
        return new CrashingClient(
                new KubernetesClientBuilder()
                        .withConfig(config)
                        .withHttpClientBuilderConsumer(builder -> builder.addOrReplaceInterceptor("kill", killing))
                        .build(),
                left);
    }

    public KubernetesClient client() {
        return client;
    }

    /** Returns how many writes it has left; negative once it is killed. */
    public int left() {
        return left.get();
    }

    @Override
    public void close() {
        client.close();
    }

    /** Returns whether the simulated kill caused this failure. */
    public static boolean isKilled(Throwable failure) {
        return failure instanceof Killed || (failure.getCause() != null && isKilled(failure.getCause()));
    }

    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}
