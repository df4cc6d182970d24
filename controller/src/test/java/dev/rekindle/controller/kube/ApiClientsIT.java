package dev.rekindle.controller.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.testing.TestCa;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@ApiServer
class ApiClientsIT {
    @Test
    void trustsTheCaThatItsFileHasNow(KubernetesApi api, @TempDir Path directory) throws IOException {
        Config config = api.server().config(api.admin());
        Path ca = TestCa.create("earlier").write(directory);
        try (KubernetesClient client = ApiClients.of(new ConfigBuilder(config)
                .withCaCertFile(ca.toString())
                .withRequestRetryBackoffLimit(0)
                .build())) {
            assertThatThrownBy(() -> client.raw("/version")).isInstanceOf(KubernetesClientException.class);

            Files.write(ca, Files.readAllBytes(Path.of(config.getCaCertFile())));

            assertThat(client.raw("/version")).contains("gitVersion");
        }
    }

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
