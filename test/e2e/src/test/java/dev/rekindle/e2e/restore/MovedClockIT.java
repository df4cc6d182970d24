package dev.rekindle.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.ScheduledRun;
import dev.rekindle.e2e.EtcdPods;
import dev.rekindle.e2e.plain.PlainEtcd;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A clock that is temporarily an hour ahead produces backups with future timestamps. */
@Cluster
class MovedClockIT {
    private static final Duration AHEAD = Duration.ofHours(1);
    private static final Duration A_BACKUP = Duration.ofMinutes(3);

    @Test
    void resumesBackupsAtOnceAfterClockIsCorrected(KubernetesClient client, TestNamespace own, @TempDir Path work)
            throws Exception {
        String namespace = own.name();
        try (ClusterRestoreFixture fixture = ClusterRestoreFixture.start(client, namespace, work)) {
            fixture.controller().close();
            try (var installed = InstalledController.startWithClock(client, namespace)) {
                StoredSnapshot.createDestination(client, namespace);
                installed.awaitReady(namespace);
                EtcdPods etcd = PlainEtcd.FLAGS.start(client, namespace, work);
                etcd.write(ClusterRestoreFixture.KEYS);
                schedule(client, namespace);
                awaitSuccess(client, namespace, Instant.EPOCH);

                installed.clock().setOffset(AHEAD);
                awaitSuccess(client, namespace, Instant.now().plus(AHEAD.dividedBy(2)));

                installed.clock().setOffset(Duration.ZERO);
                Await.pollSlowly(
                        "the schedule to know that this was not the time",
                        A_BACKUP.plus(ControllerClock.MOVES_WITHIN),
                        () -> lastSuccess(client, namespace)
                                .filter(run -> run.scheduledTime().isBefore(Instant.now()))
                                .isPresent());
                Instant right = Instant.now();
                ScheduledRun next = awaitSuccess(client, namespace, right);

                assertThat(next.scheduledTime()).isBefore(Instant.now());
                assertThat(installed.metricsOf("minutely").get("etcd_backup_job_last_success_timestamp_seconds"))
                        .isBetween(
                                (double) right.getEpochSecond(),
                                (double) Instant.now().getEpochSecond() + 1);
                System.out.printf(
                        "the first backup of the right time was due %s and complete %s%n",
                        next.scheduledTime(), next.completionTime());
            }
        }
    }

    private static void schedule(KubernetesClient client, String namespace) {
        client.load(new ByteArrayInputStream("""
                        apiVersion: rekindle.dev/v1alpha1
                        kind: EtcdBackupSchedule
                        metadata: {name: minutely, namespace: %1$s}
                        spec:
                          schedule: "* * * * *"
                          template:
                            source: {statefulSet: {name: etcd}}
                            destination: {name: "%1$s"}
                        """.formatted(namespace).getBytes(StandardCharsets.UTF_8)))
                .create();
    }

    private static Optional<ScheduledRun> lastSuccess(KubernetesClient client, String namespace) {
        return Optional.ofNullable(client.resources(EtcdBackupSchedule.class)
                        .inNamespace(namespace)
                        .withName("minutely")
                        .get()
                        .getStatus())
                .flatMap(status -> Optional.ofNullable(status.lastSuccess()));
    }

    /** Waits for a successful backup that was due after this time. */
    private static ScheduledRun awaitSuccess(KubernetesClient client, String namespace, Instant after) {
        Await.pollSlowly(
                "a backup that was due after " + after,
                A_BACKUP.plus(ControllerClock.MOVES_WITHIN),
                () -> lastSuccess(client, namespace)
                        .filter(run -> run.scheduledTime().isAfter(after))
                        .isPresent(),
                () -> "; the last one is " + lastSuccess(client, namespace));
        return lastSuccess(client, namespace).orElseThrow();
    }
}
