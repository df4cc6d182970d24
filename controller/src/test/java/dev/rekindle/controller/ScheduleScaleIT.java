package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two hundred schedules that are all due at the same moment: their backups begin long before the next one, in the memory that the Deployment grants.
 * What that takes is printed.
 */
@Tag("soak")
@ApiServer(audit = ApiServer.Audit.SERVICE_ACCOUNTS)
class ScheduleScaleIT {
    private static final int SCHEDULES = 200;
    private static final Duration IDLE = Duration.ofMinutes(1);

    /** Of five minutes from one moment to the next. */
    private static final Duration LATEST = Duration.ofMinutes(2);

    @Test
    void startsAllInTime(KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket)
            throws Exception {
        try (Installation installation = Installation.of(api, namespace);
                EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                ControllerProcess controller = ControllerProcess.start(
                        api, api.serviceAccount(Installation.SYSTEM, "rekindle-controller"), Installation.SYSTEM)) {
            etcd.api().put("name", "rekindle");
            String destination = installation.store(bucket);

            Cost first = Cost.of(api, controller, () -> {
                IntStream.range(0, SCHEDULES)
                        .forEach(i -> installation.apply(schedule(installation, i, destination, etcd.clientUrl())));
                awaitCompleted(installation, SCHEDULES);
            });
            first.print(SCHEDULES + " schedules, a backup of each at once", SCHEDULES);
            Cost second = Cost.of(api, controller, () -> awaitCompleted(installation, 2 * SCHEDULES));
            second.print("the next moment, the time until then included", SCHEDULES);
            List<Long> late = backups(installation).stream()
                    .filter(backup ->
                            due(backup).getEpochSecond() % Duration.ofMinutes(5).toSeconds() == 0)
                    .map(backup -> Duration.between(
                                    due(backup),
                                    Instant.parse(backup.getMetadata().getCreationTimestamp()))
                            .toSeconds())
                    .sorted()
                    .toList();
            System.out.printf(
                    "%d EtcdBackups were created %d s after their moment in the middle, %d s at most%n",
                    late.size(), late.get(late.size() / 2), late.getLast());
            Instant end = Instant.now().plus(IDLE);
            Cost idle = Cost.of(
                    api,
                    controller,
                    () -> Cost.await("some idle time", () -> Instant.now().isAfter(end)));
            idle.print("idle for a minute", 1);

            assertThat(late).hasSizeGreaterThanOrEqualTo(SCHEDULES);
            assertThat(late.getLast()).as("seconds after the moment").isLessThan(LATEST.toSeconds());
            assertThat(idle.peakBytes()).isLessThan(Cost.MEMORY_LIMIT);
        }
    }

    private static String schedule(Installation installation, int number, String destination, String url) {
        return """
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupSchedule
                metadata: {name: s-%d, namespace: %s}
                spec:
                  schedule: "*/5 * * * *"
                  immediate: true
                  template:
                    source: {endpoints: {name: edge-%d, urls: ["%s"], discovery: NamedOnly}}
                    destination: {name: %s}
                  retention: {keepLast: 3}
                """.formatted(number, installation.namespace(), number, url, destination);
    }

    private static void awaitCompleted(Installation installation, int count) {
        Cost.await(
                count + " backups to be complete",
                () -> backups(installation).stream()
                                .filter(backup -> backup.getStatus() != null
                                        && backup.getStatus().phase() == BackupPhase.COMPLETED)
                                .count()
                        >= count);
    }

    private static List<EtcdBackup> backups(Installation installation) {
        return installation
                .admin()
                .resources(EtcdBackup.class)
                .inNamespace(installation.namespace())
                .list()
                .getItems();
    }

    private static Instant due(EtcdBackup backup) {
        return Instant.parse(backup.getMetadata().getAnnotations().get("rekindle.dev/scheduled-time"));
    }
}
