package dev.rekindle.e2e;

import dev.rekindle.testing.Await;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;

/** A namespace that enforces the {@code restricted} level of Pod Security Admission. */
public final class RestrictedNamespace {
    /** The API server's message for a rejected pod. */
    public static final String REFUSAL = "violates PodSecurity \"restricted:latest\"";

    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private RestrictedNamespace() {}

    /** Restricts a namespace and verifies that this is enforced. */
    public static void enforce(KubernetesClient client, String namespace) {
        client.namespaces()
                .withName(namespace)
                .edit(found -> new NamespaceBuilder(found)
                        .editMetadata()
                        .addToLabels("pod-security.kubernetes.io/enforce", "restricted")
                        .endMetadata()
                        .build());
        // Admission sees the label with a short delay.
        Await.until(
                "pods without restrictions to be refused", DEADLINE, () -> refuses(client, unrestrictedPod(namespace)));
    }

    private static boolean refuses(KubernetesClient client, Pod pod) {
        try {
            client.resource(pod).dryRun().create();
            return false;
        } catch (KubernetesClientException e) {
            if (!String.valueOf(e.getMessage()).contains(REFUSAL)) {
                throw e;
            }
            return true;
        }
    }

    private static Pod unrestrictedPod(String namespace) {
        return new PodBuilder()
                .withNewMetadata()
                .withName("careless")
                .withNamespace(namespace)
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("any")
                .withImage("any")
                .endContainer()
                .endSpec()
                .build();
    }
}
