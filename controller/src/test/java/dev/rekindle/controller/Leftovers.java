package dev.rekindle.controller;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.CustomResourceDefinitionContext;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;

/**
 * Deletes what earlier tests left on the shared API server, since a controller reconciles all namespaces. {@link
 * UninstallIT} checks that the controller removes its own finalizers.
 */
final class Leftovers {
    private static final String SYSTEM = "rekindle-system";

    private Leftovers() {}

    /** Deletes all Rekindle resources and EtcdClusters despite finalizers. No controller may be running. */
    static void remove(KubernetesClient admin) {
        try (KubernetesClient client = ImpersonatingClient.of(admin.getConfiguration())) {
            InstalledCrds.installed(client).forEach(kind -> removeAll(client, kind));
            // A test may wait until no Job is left of an installation.
            client.batch().v1().jobs().inNamespace(SYSTEM).delete();
        }
    }

    private static void removeAll(KubernetesClient client, CustomResourceDefinition kind) {
        var resources = client.genericKubernetesResources(CustomResourceDefinitionContext.fromCrd(kind));
        for (GenericKubernetesResource left : resources.inAnyNamespace().list().getItems()) {
            if (!left.getFinalizers().isEmpty()) {
                removeFinalizers(client, left);
            }
            client.resource(left).delete();
        }
    }

    /** One that is being deleted goes with its last finalizer. */
    private static void removeFinalizers(KubernetesClient client, GenericKubernetesResource left) {
        try {
            client.resource(left)
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"finalizers\": null}}");
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }
}
