package dev.rekindle.controller.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.Map;

/** Adds or removes one finalizer, and changes nothing else. */
public final class FinalizerPatch {
    private FinalizerPatch() {}

    /** Returns the patched object. Fails with 409 if it has changed since it was read. */
    public static <T extends HasMetadata> T apply(KubernetesClient client, T read, String finalizer, boolean present) {
        var finalizers = new ArrayList<>(read.getFinalizers());
        finalizers.removeIf(finalizer::equals);
        if (present) {
            finalizers.add(finalizer);
        }
        String patch = Serialization.asJson(Map.of(
                "metadata",
                Map.of(
                        "finalizers",
                        finalizers,
                        "resourceVersion",
                        read.getMetadata().getResourceVersion(),
                        "uid",
                        read.getMetadata().getUid())));
        return client.resource(read).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }
}
