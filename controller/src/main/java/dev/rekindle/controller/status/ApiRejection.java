package dev.rekindle.controller.status;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Set;

/** Classifies responses in which the API server rejects an object. */
public final class ApiRejection {
    private static final int UNPROCESSABLE = 422;
    private static final Set<Integer> PERMANENT_CODES =
            Set.of(HttpURLConnection.HTTP_BAD_REQUEST, HttpURLConnection.HTTP_ENTITY_TOO_LARGE, UNPROCESSABLE);

    private ApiRejection() {}

    /** Returns whether the object is invalid, so a retry would fail again. */
    public static boolean isPermanent(KubernetesClientException failure) {
        return PERMANENT_CODES.contains(failure.getCode());
    }

    /** Returns whether a user must change the object or the controller's permissions. */
    public static boolean needsUserAction(KubernetesClientException failure) {
        return isPermanent(failure) || failure.getCode() == HttpURLConnection.HTTP_FORBIDDEN;
    }

    /** Returns the API server's message, which may quote the request. */
    public static String message(KubernetesClientException failure) {
        return failure.getStatus() == null
                ? "HTTP " + failure.getCode()
                : String.valueOf(failure.getStatus().getMessage());
    }
}
