package dev.rekindle.controller.kube;

import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Writes the status of a resource with optimistic locking. An unchanged status is not written. */
public final class StatusWriter {
    private static final int MAX_TRIES = 5;

    private StatusWriter() {}

    /**
     * Changes the status of the live object, and starts over after a conflict.
     *
     * @param read reads the object; empty if it is gone
     * @return the updated object; empty if it is gone
     */
    public static <T extends CustomResource<?, ?>> Optional<T> retrying(
            KubernetesClient client, Supplier<Optional<T>> read, UnaryOperator<T> change) {
        for (int i = 1; ; i++) {
            Optional<T> live = read.get();
            if (live.isEmpty()) {
                return live;
            }
            Object before = live.get().getStatus();
            T changed = change.apply(live.get());
            if (Objects.equals(changed.getStatus(), before)) {
                return live;
            }
            try {
                return Optional.of(client.resource(changed).updateStatus());
            } catch (KubernetesClientException e) {
                if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                    return Optional.empty();
                }
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || i == MAX_TRIES) {
                    throw e;
                }
            }
        }
    }

    /** Sets and writes a status that was decided from this version of the object. Throws on a conflict. */
    public static <S> void once(KubernetesClient client, CustomResource<?, S> read, S status) {
        if (!status.equals(read.getStatus())) {
            read.setStatus(status);
            client.resource(read).updateStatus();
        }
    }
}
