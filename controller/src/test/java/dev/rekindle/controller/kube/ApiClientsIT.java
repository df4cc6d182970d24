package dev.rekindle.controller.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@ApiServer
class ApiClientsIT {
    @Test
    void httpWatchOutlastsResponseTimeout(KubernetesApi api, TestNamespace namespace) {
        var patience = new ApiClients.ClientTimeouts(Duration.ofSeconds(30), Duration.ofSeconds(1));
        try (KubernetesClient client = ApiClients.of(api.server().config(api.admin()), patience)) {
            // The API server ends it after three seconds.
            assertThat(client.raw("/api/v1/namespaces?watch=true&timeoutSeconds=3&fieldSelector=metadata.name="
                            + namespace.name()))
                    .contains("ADDED");
        }
    }
}
