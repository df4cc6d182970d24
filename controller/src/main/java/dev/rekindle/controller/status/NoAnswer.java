package dev.rekindle.controller.status;

import io.fabric8.kubernetes.client.KubernetesClientException;

/** Detects requests that got no response from the API server. */
public final class NoAnswer {
    private NoAnswer() {}

    /** Returns whether the connection failed or timed out. fabric8 reports that with the code -1. */
    public static boolean is(KubernetesClientException failure) {
        return failure.getCode() <= 0;
    }
}
