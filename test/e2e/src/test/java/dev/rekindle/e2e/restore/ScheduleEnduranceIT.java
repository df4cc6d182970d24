package dev.rekindle.e2e.restore;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.S3Destination;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.e2e.EtcdPods;
import dev.rekindle.e2e.plain.PlainEtcd;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.kubernetes.Cluster;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes a backup each minute while the controller is killed, its clock is stepped, etcd members restart, and the store
 * is unreachable for a sixth of the time. Every minute must have one backup or count as missed. For a longer run, set
 * {@code -Drekindle.minutes=30 -Dtests.timeout=1h -Dtests.module.seconds=0}.
 */
@Cluster
class ScheduleEnduranceIT {
    private static final int MINUTES = Integer.getInteger("rekindle.minutes", 6);
    private static final int KILLS = Math.max(2, MINUTES / 3);
    private static final int KEPT = 5;

    /** Below the tolerated clock skew of 5 min, so a backup taken early is not repeated. */
    private static final Duration SMALL_SKEW = Duration.ofSeconds(90);

    private final KubernetesClient client;
    private final String namespace;

    /** Accumulated, because retention deletes backups during the test. */
    private final Set<String> complete = new TreeSet<>();

    private ClusterRestoreFixture fixture;
    private InstalledController installed;

    ScheduleEnduranceIT(KubernetesClient client, TestNamespace namespace) {
        this.client = client;
        this.namespace = namespace.name();
    }

    @BeforeEach
    void install(@TempDir Path work) {
        fixture = ClusterRestoreFixture.start(client, namespace, work);
        fixture.controller().close();
        installed = InstalledController.startWithClock(client, namespace);
        StoredSnapshot.createDestination(client, namespace);
        installed.awaitReady(namespace);
    }

    @AfterEach
    void stop() {
        installed.close();
        fixture.close();
    }

    @Test
    void accountsForEveryMinute(@TempDir Path scratch) throws Exception {
        EtcdPods etcd = PlainEtcd.FLAGS.start(client, namespace, scratch);
        etcd.write(ClusterRestoreFixture.KEYS);
        Instant begin = create();
        Instant end = begin.plus(Duration.ofMinutes(MINUTES));
        Duration step = Duration.ofMinutes(MINUTES).dividedBy(KILLS);
        String endpoint = endpoint();

        for (int kill = 0; kill < KILLS; kill++) {
            until(begin.plus(step.multipliedBy(kill)).plus(step.dividedBy(2)));
            installed.kill();
            etcd.losePod(kill % ClusterRestoreFixture.MEMBERS);
            installed.clock().setOffset(kill == KILLS / 2 - 1 ? SMALL_SKEW : Duration.ZERO);
            if (kill == KILLS / 2) {
                setEndpoint("http://192.0.2.1:9000");
                until(Instant.now().plus(Duration.ofMinutes(MINUTES).dividedBy(6)));
                setEndpoint(endpoint);
            }
        }
        until(end);
        Await.pollSlowly(
                "a backup that is complete after all that",
                ClusterRestoreFixture.DEADLINE,
                () -> Optional.ofNullable(check().lastSuccess())
                        .filter(run -> run.scheduledTime().isAfter(end))
                        .isPresent(),
                () -> "; it is " + check());

        EtcdBackupScheduleStatus status = check();
        long minutes = begin.truncatedTo(ChronoUnit.MINUTES).until(status.lastScheduleTime(), ChronoUnit.MINUTES);
        List<EtcdBackup> there = backups();
        long missed = Optional.ofNullable(status.missedRuns()).orElse(0L);
        Set<String> taken = new HashSet<>(complete);
        there.forEach(backup -> taken.add(backup.getMetadata().getName()));
        System.out.printf(
                "%d minutes, the controller killed %d times: %d backups, %d of them complete, %d minutes missed, %d removed by retention, %d there; %s%n",
                minutes,
                KILLS,
                taken.size(),
                complete.size(),
                missed,
                requireNonNull(status.retention()).removed(),
                there.size(),
                status.message());
        Map<String, Double> metrics = installed.metricsOf("minutely");
        metrics.forEach((name, value) -> System.out.printf("  %s %.0f%n", name, value));
        assertThat(metrics)
                .containsEntry("etcd_backup_missed_intervals_total", (double) missed)
                .containsEntry("etcd_backup_job_last_execution_status", 1.0)
                .containsEntry("etcd_backup_schedule_enabled", 1.0);
        assertThat(metrics.get("etcd_backup_job_last_success_timestamp_seconds"))
                .isBetween((double) end.getEpochSecond(), (double) Instant.now().getEpochSecond() + 1);
        assertThat(taken.size() + missed).as("minutes accounted for").isEqualTo(minutes);
        assertThat(complete).as("of %s", taken).hasSizeGreaterThan((int) minutes / 2);
        assertThat(there.stream().filter(ScheduleEnduranceIT::isComplete).count())
                .isBetween((long) KEPT, KEPT + 2L);
    }

    /** Creates the schedule and returns the time from which its minutes count. */
    private Instant create() {
        client.load(new ByteArrayInputStream(
                        """
                        apiVersion: rekindle.dev/v1alpha1
                        kind: EtcdBackupSchedule
                        metadata: {name: minutely, namespace: %s}
                        spec:
                          schedule: "* * * * *"
                          template:
                            source: {statefulSet: {name: etcd}}
                            destination: {name: "%s"}
                          retention: {keepLast: %d, minAge: 0s}
                          failedHistoryLimit: 100
                        """.formatted(namespace, namespace, KEPT).getBytes(StandardCharsets.UTF_8)))
                .create();
        return Instant.parse(schedule().getMetadata().getCreationTimestamp());
    }

    private EtcdBackupSchedule schedule() {
        return client.resources(EtcdBackupSchedule.class)
                .inNamespace(namespace)
                .withName("minutely")
                .get();
    }

    private List<EtcdBackup> backups() {
        return client.resources(EtcdBackup.class).inNamespace(namespace).list().getItems();
    }

    private EtcdBackupScheduleStatus check() {
        rememberWhatIsComplete();
        return requireNonNull(schedule().getStatus());
    }

    private void rememberWhatIsComplete() {
        backups().stream()
                .filter(ScheduleEnduranceIT::isComplete)
                .forEach(backup -> complete.add(backup.getMetadata().getName()));
    }

    private static boolean isComplete(EtcdBackup backup) {
        return backup.getStatus() != null && backup.getStatus().phase() == BackupPhase.COMPLETED;
    }

    private void until(Instant moment) {
        Await.pollSlowly(
                "the time to be " + moment, Duration.ofMinutes(MINUTES).plus(ClusterRestoreFixture.DEADLINE), () -> {
                    rememberWhatIsComplete();
                    return !Instant.now().isBefore(moment);
                });
    }

    private String endpoint() {
        S3Destination s3 = client.resources(EtcdBackupDestination.class)
                .withName(namespace)
                .get()
                .getSpec()
                .s3();
        return requireNonNull(requireNonNull(s3).endpoint());
    }

    /** A documentation address is unreachable, like a store that is down. */
    private void setEndpoint(String endpoint) {
        client.resources(EtcdBackupDestination.class)
                .withName(namespace)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\":{\"s3\":{\"endpoint\":\"" + endpoint + "\"}}}");
    }
}
