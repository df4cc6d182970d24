package dev.rekindle.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Condition;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.repository.manifest.SigningKeys;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a missing policy should have checked is refused. No etcd, store or Secret exists, so nothing else would get far. */
@ApiServer
@Slow
@SuppressWarnings("NullAway.Init")
class MissingPoliciesIT {
    private static final String BACKUP =
            "{source: {statefulSet: {name: %s}}, destination: {name: nowhere}, maxAttempts: 1}";

    private static Installation site;
    private static RunningController controller;

    @BeforeAll
    static void install(KubernetesApi api, TestNamespace namespace) {
        site = Installation.of(api, namespace);
        controller = RunningController.start(site.controller(), Installation.SYSTEM);
    }

    @AfterAll
    static void end() {
        controller.close();
        site.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            restore-access | true  | source: {backup: {name: some}}
            restore-access | true  | source: {latest: {cluster: etcd, namespace: shop}}
            schedule-marks | true  | source: {latest: {schedule: hourly}}
            client-access  | true  | source: {backup: {name: some}}, clients: [{kind: Deployment, name: shop}]
            client-access  | true  | source: {backup: {name: some}}, pause: [{kind: Cluster, name: theirs}]
            client-access  | false | source: {backup: {name: some}}
            """)
    void refusesRestore(String policy, boolean isNeeded, String fields) {
        String name = "r-" + UUID.randomUUID();
        try (var _ = MissingBinding.of(site.admin(), policy)) {
            site.restore(name, "{target: {statefulSet: {name: etcd}}, dryRun: true, " + fields + "}");
            var status = site.await(
                            EtcdRestore.class,
                            name,
                            "checked",
                            one -> one.getStatus() != null
                                    && (one.getStatus().phase() == RestorePhase.WAITING || Workflows.isTerminal(one)))
                    .getStatus();

            assertThat(Serialization.asJson(status).contains(policy + " has no binding"))
                    .as(status.message())
                    .isEqualTo(isNeeded);
            assertThat(!isNeeded || status.phase() == RestorePhase.REFUSED).isTrue();
        }
    }

    @Test
    void runsOnlyTheBackupsOfSchedulesThatWereChecked() {
        schedule("old", "etcd");
        assertThat(reason("old")).isNotEqualTo("PolicyMissing");

        try (var _ = MissingBinding.of(site.admin(), "backup-access");
                var _ = MissingBinding.of(site.admin(), "schedule-access")) {
            schedule("new", "theirs");

            assertThat(backUp("by-hand", "etcd", "")).isEqualTo("PolicyMissing");
            assertThat(reason("new")).isEqualTo("PolicyMissing");
            assertThat(backUp("scheduled", "etcd", "old")).isEqualTo("DestinationNotFound");
            assertThat(backUp("other-source", "theirs", "old")).isEqualTo("PolicyMissing");
            assertThat(backUp("of-unchecked", "theirs", "new")).isEqualTo("PolicyMissing");
        }
        Await.pollSlowly(
                "the schedule to start",
                Duration.ofMinutes(1),
                () -> !reason("new").equals("PolicyMissing"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            destination-access   | gcs: {bucket: backups, $ABSENT}
            destination-access   | s3: {bucket: backups, $ABSENT, encryption: {mode: CustomerKey, customerKeySecret: {name: absent}}}
            control-plane-access | s3: {bucket: backups, $ABSENT}~controlPlane: {signingSecretName: absent, recipients: [$RECIPIENTS], trustedKeys: [$TRUSTED]}
            """)
    void opensNoUncheckedDestination(String policy, String spec) {
        try (var _ = MissingBinding.of(site.admin(), policy)) {
            var destination = site.admin()
                    .resources(EtcdBackupDestination.class)
                    .withName(site.destination(spec.replace('~', '\n')
                            .replace("$ABSENT", "credentials: {from: Secret, secret: {name: absent}}")
                            .replace("$RECIPIENTS", recipient() + ", " + recipient())
                            .replace(
                                    "$TRUSTED",
                                    Serialization.asJson(SigningKeys.generate().publicPem()))));
            Await.pollSlowly(
                    "the probe", Duration.ofMinutes(1), () -> destination.get().getStatus() != null);

            assertThat(destination.get().getStatus().message()).contains(policy + " has no binding");
        }
    }

    private static String recipient() {
        return Serialization.asJson(PrivateKeys.generate().publicKey().json());
    }

    private static void schedule(String name, String etcd) {
        site.apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupSchedule
                metadata: {name: %s, namespace: %s}
                spec: {schedule: "0 0 29 2 *", template: %s}
                """.formatted(name, site.namespace(), BACKUP.formatted(etcd)));
    }

    private static String reason(String schedule) {
        return reason(site.await(EtcdBackupSchedule.class, schedule, "seen", one -> one.getStatus() != null)
                .getStatus()
                .conditions());
    }

    private static String reason(List<Condition> conditions) {
        return conditions.stream()
                .filter(one -> one.type().equals(Condition.READY))
                .findFirst()
                .orElseThrow()
                .reason();
    }

    /** Returns why the first attempt failed. While its policy is there, only the controller's account may set the label. */
    private static String backUp(String name, String etcd, String schedule) {
        try (var client = ImpersonatingClient.of(site.admin().getConfiguration())) {
            client.resource("""
                    apiVersion: rekindle.dev/v1alpha1
                    kind: EtcdBackup
                    metadata: {name: %s, namespace: %s, labels: {%s}}
                    spec: %s
                    """.formatted(
                                    name,
                                    site.namespace(),
                                    schedule.isEmpty() ? "" : "rekindle.dev/schedule: " + schedule,
                                    BACKUP.formatted(etcd)))
                    .create();
        }
        return String.valueOf(site.await(
                        EtcdBackup.class,
                        name,
                        "over",
                        one -> one.getStatus() != null
                                && Boolean.TRUE.equals(one.getStatus().terminal()))
                .getStatus()
                .attempts()
                .getFirst()
                .reason());
    }
}
