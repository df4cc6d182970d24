package dev.rekindle.controller;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.List;

/** Declares a StatefulSet again, as GitOps does: by server-side apply, by a patch as {@code kubectl apply} sends it, and by replacing the object. */
public final class SecondWriter {
    private final KubernetesClient client;
    private final StatefulSet declared;
    private final List<String> refusals = new ArrayList<>();

    /** It declares what a set is now. */
    public SecondWriter(KubernetesClient client, StatefulSet set) {
        this.client = client;
        this.declared = new StatefulSetBuilder(set)
                .withNewMetadata()
                .withName(set.getMetadata().getName())
                .withNamespace(set.getMetadata().getNamespace())
                .withLabels(set.getMetadata().getLabels())
                .endMetadata()
                .withStatus(null)
                .build();
    }

    /** Writes once with each method. */
    public void write() {
        write(() -> client.resource(declared)
                .fieldManager("gitops")
                .forceConflicts()
                .serverSideApply());
        write(() -> client.resource(declared).patch(PatchContext.of(PatchType.STRATEGIC_MERGE), declared));
        write(() -> client.resource(declared).update());
    }

    private void write(Runnable way) {
        try {
            way.run();
        } catch (KubernetesClientException e) {
            refusals.add(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the errors of rejected writes. */
    public List<String> refusals() {
        return refusals;
    }
}
