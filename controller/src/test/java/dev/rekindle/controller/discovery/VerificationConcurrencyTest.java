package dev.rekindle.controller.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.objectstore.net.AddressPolicy;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Concurrent verification requests do not block other reconcilers. */
class VerificationConcurrencyTest {
    private static final EtcdBackup ASKS = Serialization.unmarshal("""
            apiVersion: rekindle.dev/v1alpha1
            kind: EtcdBackup
            metadata: {name: b, namespace: team-a, uid: own, annotations: {rekindle.dev/verify: "1"}}
            """, EtcdBackup.class);

    @Test
    @Timeout(180)
    void requeuesInsteadOfWaitingForPermit() {
        Config nowhere = new ConfigBuilder(Config.empty())
                .withMasterUrl("https://127.0.0.1:1")
                .build();
        var install = new Install(
                "rekindle-system",
                new Install.Directories(Path.of("target"), Path.of("/no/token")),
                Install.Pods.ofCluster(Optional.empty(), Map.of()),
                AddressPolicy.Loopback.ALLOWED,
                List.of());
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(nowhere).build()) {
            var reconciler = new VerificationReconciler(
                    client, new Destinations(client, install), Clock.systemUTC(), new Semaphore(0));

            assertThat(reconciler.verify(ASKS).getScheduleDelay())
                    .as("no thread is held, and the API server is not asked")
                    .hasValueSatisfying(delay -> assertThat(delay).isBetween(1_000L, 10_000L));
        }
    }
}
