package dev.rekindle.kubectl.operation;

import dev.rekindle.api.restore.EtcdRestore;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Waits for a resource. It polls, because that needs no extra right and survives restarts of the API server.
 *
 * @param createsPods whether to create the pods that a restore asks for. Its author chose them, and they get this user's rights.
 */
public record ResourceFollower(KubernetesClient client, Listener listener, boolean createsPods) {
    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(2);
    private static final int TOO_MANY_REQUESTS = 429;

    /** Receives the result of each poll until the wait ends. */
    public interface Listener {
        void onState(OperationState state, Duration elapsed);

        void onUnreachable(Duration elapsed);
    }

    /**
     * Waits until the condition holds or the timeout passes; zero means no timeout.
     *
     * @return the resource as last seen; empty if it was deleted
     */
    public <T extends HasMetadata> Optional<T> await(T resource, Predicate<OperationState> condition, Duration timeout)
            throws InterruptedException {
        long start = System.nanoTime();
        T last = resource;
        while (true) {
            Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
            try {
                T live = client.resource(resource).get();
                if (live == null
                        || !live.getMetadata()
                                .getUid()
                                .equals(resource.getMetadata().getUid())) {
                    return Optional.empty();
                }
                last = live;
                OperationState state = OperationState.of(live);
                if (condition.test(state)) {
                    return Optional.of(live);
                }
                listener.onState(state, elapsed);
                if (createsPods && live instanceof EtcdRestore restore) {
                    MemberPods.serve(client, restore);
                }
            } catch (KubernetesClientException e) {
                if (!isTransient(e.getCode())) {
                    throw e;
                }
                listener.onUnreachable(elapsed);
            }
            if (timeout.isPositive() && elapsed.compareTo(timeout) >= 0) {
                return Optional.of(last);
            }
            Thread.sleep(Math.clamp(elapsed.toMillis() / 20, MIN_INTERVAL.toMillis(), MAX_INTERVAL.toMillis()));
        }
    }

    private static boolean isTransient(int code) {
        return code <= 0 || code == TOO_MANY_REQUESTS || code >= HttpURLConnection.HTTP_INTERNAL_ERROR;
    }
}
