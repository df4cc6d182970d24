package dev.rekindle.controller.restore.state;

import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Deletes pods by UID, so that a replacement with the same name is never hit. */
public final class PodDeleter {
    private final KubernetesClient client;

    public enum GracePeriod {
        /** The pod's own grace period, for a running etcd. */
        DEFAULT(null),
        /** One second. Zero would free the name while a container may still run on the same volume. */
        ONE_SECOND(1L);

        private final @Nullable Long seconds;

        GracePeriod(@Nullable Long seconds) {
            this.seconds = seconds;
        }
    }

    public PodDeleter(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Returns whether this call deleted the pod. Uses a raw request, because fabric8's delete has no UID precondition.
     */
    public boolean delete(Pod pod, GracePeriod gracePeriod) {
        var options = new DeleteOptionsBuilder()
                .withGracePeriodSeconds(gracePeriod.seconds)
                .withNewPreconditions()
                .withUid(pod.getMetadata().getUid())
                .endPreconditions()
                .build();
        try {
            client.raw(
                    "/api/v1/namespaces/" + pod.getMetadata().getNamespace() + "/pods/"
                            + URLEncoder.encode(pod.getMetadata().getName(), StandardCharsets.UTF_8),
                    "DELETE",
                    options);
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND || e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return false;
            }
            throw e;
        }
    }

    /** Deletes the pods that are not terminating yet. */
    public void deleteAll(List<Pod> pods, GracePeriod gracePeriod) {
        pods.stream().filter(pod -> !pod.isMarkedForDeletion()).forEach(pod -> delete(pod, gracePeriod));
    }
}
