package dev.rekindle.controller.status;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Set;

/** Classifies responses in which the API server rejects an object. */
public final class Refusal {
    private static final int UNPROCESSABLE = 422;
    private static final Set<Integer> FOR_GOOD =
            Set.of(HttpURLConnection.HTTP_BAD_REQUEST, HttpURLConnection.HTTP_ENTITY_TOO_LARGE, UNPROCESSABLE);

    private Refusal() {}

    /** Returns whether the object is invalid, so a retry would fail again. */
    public static boolean is(KubernetesClientException failure) {
        return FOR_GOOD.contains(failure.getCode());
    }

    /** Returns whether a user must change the object or the controller's permissions. */
    public static boolean isForAPerson(KubernetesClientException failure) {
        return is(failure) || failure.getCode() == HttpURLConnection.HTTP_FORBIDDEN;
    }

    /** Returns the API server's message, which may quote the request. */
    public static String said(KubernetesClientException failure) {
        return failure.getStatus() == null
                ? "HTTP " + failure.getCode()
                : String.valueOf(failure.getStatus().getMessage());
    }
}
