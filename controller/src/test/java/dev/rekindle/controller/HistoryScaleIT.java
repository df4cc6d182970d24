package dev.rekindle.controller;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.ApiUser;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures a schedule that has kept hourly backups for more than a year. */
@Tag("soak")
@ApiServer(audit = ApiServer.Audit.SERVICE_ACCOUNTS)
class HistoryScaleIT {
    private static final int KEPT = 10_000;
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    @Test
    void takesTheNextBackup(KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket)
            throws Exception {
        // It stays open: deleting the backups takes longer than the test, and the API server ends with this class.
        Installation installation = Installation.of(api, namespace);
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start()) {
            etcd.api().put("name", "rekindle");
            ApiUser account = api.serviceAccount(Installation.SYSTEM, "rekindle-controller");
            installation.apply("""
                    apiVersion: rekindle.dev/v1alpha1
                    kind: EtcdBackupSchedule
                    metadata: {name: hourly, namespace: %s}
                    spec:
                      schedule: "0 * * * *"
                      immediate: true
                      template:
                        source: {endpoints: {name: edge, urls: ["%s"], discovery: NamedOnly}}
                        destination: {name: %s}
                    """.formatted(installation.namespace(), etcd.clientUrl(), installation.store(bucket)));
            try (ControllerProcess first = ControllerProcess.start(api, account, Installation.SYSTEM)) {
                awaitCompleted(installation, 1);
                first.kill();
            }
            try (KubernetesClient controller = installation.as(account)) {
                keep(controller, installation.namespace());
            }

            try (ControllerProcess controller = ControllerProcess.start(api, account, Installation.SYSTEM)) {
                Cost.of(api, controller, () -> awaitCompleted(installation, KEPT + 1))
                        .print("finding " + KEPT + " backups of one schedule", 1);
                Cost next = Cost.of(api, controller, () -> {
                    change(installation, "{\"spec\": {\"schedule\": \"* * * * *\"}}");
                    awaitCompleted(installation, KEPT + 2);
                });
                next.print("taking another", 1);

                assertThat(next.peakBytes()).isLessThan(Cost.MEMORY_LIMIT);
            }
        }
    }

    /** Clones the backup thousands of times, an hour apart. */
    private static void keep(KubernetesClient controller, String namespace) {
        EtcdBackup real = controller
                .resources(EtcdBackup.class)
                .inNamespace(namespace)
                .list()
                .getItems()
                .getFirst();
        Instant taken = Instant.parse(real.getMetadata().getAnnotations().get("rekindle.dev/scheduled-time"));
        IntStream.rangeClosed(1, KEPT).parallel().forEach(hour -> {
            var backup = new EtcdBackup();
            backup.setMetadata(new ObjectMetaBuilder()
                    .withNamespace(namespace)
                    .withName("hourly-" + hour)
                    .withLabels(real.getMetadata().getLabels())
                    .withAnnotations(Map.of(
                            "rekindle.dev/scheduled-time",
                            taken.minus(Duration.ofHours(hour)).toString()))
                    .build());
            backup.setSpec(real.getSpec());
            EtcdBackup made = controller.resource(backup).create();
            made.setStatus(real.getStatus());
            controller.resource(made).updateStatus();
        });
    }

    private static void change(Installation installation, String patch) {
        installation
                .admin()
                .resources(EtcdBackupSchedule.class)
                .inNamespace(installation.namespace())
                .withName("hourly")
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    /** As the schedule counts them. */
    private static void awaitCompleted(Installation installation, int count) {
        Await.pollSlowly(
                count + " backups to be complete",
                PATIENCE,
                () -> status(installation)
                        .map(EtcdBackupScheduleStatus::completed)
                        .filter(completed -> completed >= count)
                        .isPresent(),
                () -> "; it is " + status(installation));
    }

    private static Optional<EtcdBackupScheduleStatus> status(Installation installation) {
        return Optional.ofNullable(requireNonNull(installation
                        .admin()
                        .resources(EtcdBackupSchedule.class)
                        .inNamespace(installation.namespace())
                        .withName("hourly")
                        .get())
                .getStatus());
    }
}
