package dev.rekindle.e2e;

import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdApi;
import dev.rekindle.testing.EtcdApiException;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;

/**
 * The etcd in one pod, reached by port-forward, which works on any cluster.
 *
 * @param port the client port
 * @param tls present if etcd serves TLS
 */
public record PodEtcd(KubernetesClient client, String namespace, String pod, int port, Optional<SSLContext> tls) {
    private static final Duration DEADLINE = Duration.ofMinutes(3);

    /** Sends one request. */
    public <T> T call(Function<EtcdApi, T> request) throws IOException {
        try (LocalPortForward forward =
                        client.pods().inNamespace(namespace).withName(pod).portForward(port);
                EtcdApi etcd = api(forward.getLocalPort())) {
            return request.apply(etcd);
        }
    }

    /** Retries until the response is as expected; {@code what} completes the sentence "waited 10 s for ...". */
    public <T> T await(String what, Function<EtcdApi, T> request, Predicate<T> expected) {
        var last = new AtomicReference<Object>("no answer");
        var answer = new AtomicReference<Optional<T>>(Optional.empty());
        Await.pollSlowly(
                pod + " " + what,
                DEADLINE,
                () -> {
                    try {
                        T said = call(request);
                        last.set(said);
                        answer.set(Optional.of(said).filter(expected));
                    } catch (EtcdApiException | KubernetesClientException | IOException e) {
                        last.set(e);
                    }
                    return answer.get().isPresent();
                },
                () -> "; last seen: " + last);
        return answer.get().orElseThrow();
    }

    private EtcdApi api(int localPort) {
        return tls.map(context -> EtcdApi.of("https://127.0.0.1:" + localPort, context))
                .orElseGet(() -> EtcdApi.of("http://127.0.0.1:" + localPort));
    }
}
