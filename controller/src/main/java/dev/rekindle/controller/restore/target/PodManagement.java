package dev.rekindle.controller.restore.target;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;

/** The order in which the owner creates pods. */
public enum PodManagement {
    /** Each pod is created once all earlier ones are ready. */
    ORDERED_READY,
    /** Pods are created without waiting for others. */
    PARALLEL;

    static PodManagement of(StatefulSet set) {
        String policy = set.getSpec().getPodManagementPolicy();
        return policy == null || policy.equals("OrderedReady") ? ORDERED_READY : PARALLEL;
    }
}
