package dev.rekindle.controller.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.schedule.RetentionAction;
import dev.rekindle.api.schedule.RetentionReport;
import dev.rekindle.controller.schedule.ScheduledBackup.ScheduleLabels;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.BucketOption;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.S3Request;
import dev.rekindle.testing.store.StoreServer;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests each rule and limit on two months of real objects, including locked ones. */
@ApiServer
@Slow
class RetentionRulesIT {
    private static final Duration SOON = Duration.ofMinutes(2);

    /** 12 March 2031 is a Wednesday. */
    private static final List<String> MOMENTS = List.of(
            "2031-01-15T05",
            "2031-02-10T05",
            "2031-02-26T05",
            "2031-03-05T05",
            "2031-03-11T05",
            "2031-03-12T04",
            "2031-03-12T05",
            "2031-03-12T06");

    @Test
    void appliesEachRuleAndLimit(
            KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                ScheduleFixture fixture = new ScheduleFixture(api, namespace)) {
            fixture.takeBackups();
            fixture.create(fixture.site.destination(bucket), etcd.clientUrl());
            MOMENTS.forEach(moment -> takes(fixture, moment));

            assertKept(fixture, "keepLast: 3", "2031-03-12T04", "2031-03-12T05", "2031-03-12T06");
            assertKept(fixture, "keepHourly: 2", "2031-03-12T05", "2031-03-12T06");
            assertKept(fixture, "keepDaily: 3", "2031-03-05T05", "2031-03-11T05", "2031-03-12T06");
            assertKept(fixture, "keepWeekly: 3", "2031-02-26T05", "2031-03-05T05", "2031-03-12T06");
            assertKept(fixture, "keepMonthly: 12", "2031-01-15T05", "2031-02-26T05", "2031-03-12T06");
            assertKept(fixture, "maxAge: 48h", "2031-03-11T05", "2031-03-12T04", "2031-03-12T05", "2031-03-12T06");
            assertKept(fixture, "maxTotalSize: " + sizeOfTheNewest(fixture, 2), "2031-03-12T05", "2031-03-12T06");
            assertKept(
                    fixture,
                    "keepLast: 1, minVerified: 4",
                    "2031-03-11T05",
                    "2031-03-12T04",
                    "2031-03-12T05",
                    "2031-03-12T06");
            assertKept(
                    fixture,
                    "keepLast: 1, keepMonthly: 2, maxAge: 24h",
                    "2031-02-26T05",
                    "2031-03-12T04",
                    "2031-03-12T05",
                    "2031-03-12T06");
            assertThat(fixture.names()).as("a dry run removes nothing").hasSize(MOMENTS.size());

            retain(fixture, "keepMonthly: 12, dryRun: false");
            fixture.reconcile();
            takes(fixture, "2031-03-12T07");
            List<String> gone = List.of("2031-02-10T05", "2031-03-05T05", "2031-03-11T05", "2031-03-12T04");
            gone.forEach(moment -> fixture.site.awaitGone(name(fixture, moment), SOON));
            assertThat(keys(bucket))
                    .isEqualTo(fixture.backups().stream()
                            .map(ScheduleFixture::object)
                            .flatMap(object ->
                                    List.of(object.key(), Objects.requireNonNull(object.manifestKey())).stream())
                            .map(key -> "production/" + key)
                            .sorted()
                            .toList());
        }
    }

    /** The schedule continues and reports the pending deletions, which finish when the lock ends. */
    @Core
    @Test
    void waitsForLockedObjects(
            KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket any) {
        String name = any.name() + "-locked";
        any.server().requests().createBucket(name, BucketOption.OBJECT_LOCK);
        var bucket = new S3Bucket(any.server(), name);
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                ScheduleFixture fixture = new ScheduleFixture(api, namespace)) {
            String destination = fixture.site.destination(
                    bucket, bucket.server().access(), "{from: All}", "  objectLock: {mode: Governance, days: 1}");
            fixture.takeBackups();
            fixture.create(destination, etcd.clientUrl(), "retention: {keepLast: 1, minAge: 0s}");

            takes(fixture, "2031-03-12T04");
            takes(fixture, "2031-03-12T05");
            takes(fixture, "2031-03-12T06");
            String locked = name(fixture, "2031-03-12T04");
            fixture.site.await(
                    locked,
                    "held by the lock",
                    status -> Optional.ofNullable(status.message())
                            .filter(message -> message.contains("is locked against deletion until 20"))
                            .isPresent());
            takes(fixture, "2031-03-12T07");
            assertThat(report(fixture).message()).contains("still being deleted", "locked");
            assertThat(keys(bucket)).as("objects and manifests").hasSize(8);

            unlock(bucket);
            fixture.takeBackups(); // otherwise the next reconciliation is minutes away
            for (String moment : List.of("2031-03-12T04", "2031-03-12T05")) {
                fixture.site.awaitGone(name(fixture, moment), SOON);
            }
            assertThat(keys(bucket)).hasSize(4);
        }
    }

    /** The last good backups are kept while all newer ones are failed or damaged. */
    @Test
    void countsOnlyIntactBackupsAsVerified(
            KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                ScheduleFixture fixture = new ScheduleFixture(api, namespace)) {
            fixture.takeBackups();
            fixture.create(
                    fixture.site.destination(bucket),
                    etcd.clientUrl(),
                    "retention: {keepLast: 1, minVerified: 2, minAge: 0s}");
            takes(fixture, "2031-03-12T04");
            takes(fixture, "2031-03-12T05");

            backsUp(fixture, fixture.unreachableUrl());
            for (String moment : List.of("2031-03-12T06", "2031-03-12T07", "2031-03-12T08")) {
                fixture.clock.set(instant(moment).plus(Duration.ofMinutes(1)));
                fixture.reconcile();
                assertThat(fixture.site.awaitEnd(name(fixture, moment)).phase()).isEqualTo(BackupPhase.FAILED);
                fixture.reconcile();
            }
            backsUp(fixture, etcd.clientUrl());
            takes(fixture, "2031-03-12T09");
            takes(fixture, "2031-03-12T10");
            for (String moment : List.of("2031-03-12T09", "2031-03-12T10")) {
                String key = ScheduleFixture.object(fixture.site.get(name(fixture, moment)))
                        .key();
                bucket.server().requests().put(bucket.name(), "production/" + key, new byte[] {1});
            }
            takes(fixture, "2031-03-12T11");

            assertThat(decisions(fixture))
                    .containsEntry(name(fixture, "2031-03-12T11"), RetentionAction.KEEP)
                    .containsEntry(name(fixture, "2031-03-12T10"), RetentionAction.HOLD)
                    .containsEntry(name(fixture, "2031-03-12T09"), RetentionAction.HOLD)
                    .containsEntry(name(fixture, "2031-03-12T05"), RetentionAction.KEEP);
        }
    }

    /**
     * A backup of the briefly restored etcd counts neither as a second etcd nor as the last state before a data loss.
     */
    @Test
    void recognizesRolledBackRestore(
            KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                EtcdProcess restored = EtcdProcess.of(EtcdVersion.V3_6).start();
                ScheduleFixture fixture = new ScheduleFixture(api, namespace)) {
            restored.api().put("a", "b");
            restored.api().put("a", "c");
            fixture.takeBackups();
            fixture.create(fixture.site.destination(bucket), etcd.clientUrl());
            takes(fixture, "2031-03-12T04");
            backsUp(fixture, restored.clientUrl());
            takes(fixture, "2031-03-12T05");
            backsUp(fixture, etcd.clientUrl());
            takes(fixture, "2031-03-12T06");
            assertKept(fixture, "keepLast: 1", "2031-03-12T04", "2031-03-12T05", "2031-03-12T06");

            rolledBack(fixture, restored);

            assertKept(fixture, "keepLast: 1, minVerified: 1", "2031-03-12T06");

            // The next backup stores what the EtcdRestore knows.
            takes(fixture, "2031-03-12T07");
            fixture.site
                    .client()
                    .resources(EtcdRestore.class)
                    .inNamespace(fixture.site.namespace())
                    .delete();
            assertKept(fixture, "keepHourly: 1, minVerified: 1", "2031-03-12T07");
        }
    }

    private static void rolledBack(ScheduleFixture fixture, EtcdProcess restored) {
        EtcdRestore restore = Serialization.unmarshal("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdRestore
                metadata: {name: back}
                spec: {source: {latest: {cluster: edge}}, target: {statefulSet: {name: edge}}}
                """, EtcdRestore.class);
        KubernetesClient client = fixture.site.client();
        EtcdRestore created =
                client.resource(restore).inNamespace(fixture.site.namespace()).create();
        created.setStatus(Serialization.unmarshal(
                "phase: RolledBack\nterminal: true\naftermath: {clusterId: "
                        + Long.toHexString(restored.api().maintenance().status().clusterId()) + "}\n",
                EtcdRestoreStatus.class));
        client.resource(created).updateStatus();
    }

    private static void backsUp(ScheduleFixture fixture, String url) {
        // Use one attempt: the clock is frozen, so a retry would never start.
        fixture.change("{\"spec\": {\"template\": {\"maxAttempts\": 1, \"source\": {\"endpoints\": {\"urls\": [\"" + url
                + "\"]}}}}}");
    }

    private static Map<String, RetentionAction> decisions(ScheduleFixture fixture) {
        return report(fixture).decisions().stream()
                .collect(Collectors.toMap(RetentionReport.Decided::backup, RetentionReport.Decided::action));
    }

    private static void takes(ScheduleFixture fixture, String moment) {
        fixture.clock.set(instant(moment).plus(Duration.ofMinutes(1)));
        fixture.reconcile();
        fixture.site.await(name(fixture, moment), "complete", status -> status.phase() == BackupPhase.COMPLETED);
        fixture.reconcile();
    }

    private static void assertKept(ScheduleFixture fixture, String rules, String... moments) {
        retain(fixture, rules + ", dryRun: true");
        fixture.reconcile();
        assertThat(report(fixture).decisions().stream()
                        .filter(one -> one.action() == RetentionAction.KEEP)
                        .map(RetentionReport.Decided::backup)
                        .sorted())
                .as(rules)
                .containsExactlyElementsOf(Arrays.stream(moments)
                        .map(moment -> name(fixture, moment))
                        .toList());
    }

    private static void retain(ScheduleFixture fixture, String rules) {
        fixture.change("{\"spec\": {\"retention\": null}}");
        String json = Arrays.stream((rules + ", minAge: 0s").split(", "))
                .map(rule -> rule.split(": "))
                .map(rule -> "\"" + rule[0] + "\": "
                        + (rule[1].matches("[0-9]+|true|false") && !rule[0].startsWith("max")
                                ? rule[1]
                                : "\"" + rule[1] + "\""))
                .collect(Collectors.joining(", "));
        fixture.change("{\"spec\": {\"retention\": {" + json + "}}}");
    }

    /** Adds half of the next backup, so that it does not fit. */
    private static long sizeOfTheNewest(ScheduleFixture fixture, int count) {
        List<Long> sizes = fixture.backups().reversed().stream()
                .map((EtcdBackup backup) -> ScheduleFixture.object(backup).size())
                .toList();
        return sizes.subList(0, count).stream().mapToLong(size -> size).sum() + sizes.get(count) / 2;
    }

    /** Removes Governance locks, as a privileged user can. */
    private static void unlock(S3Bucket bucket) {
        bucket.server()
                .requests()
                .versions(bucket.name())
                .forEach(version -> bucket.server()
                        .requests()
                        .sendOrFail(S3Request.of("PUT", "/" + bucket.name() + "/" + version.key())
                                .query("retention", "")
                                .query("versionId", version.versionId())
                                .header("x-amz-bypass-governance-retention", "true")
                                .header("content-md5", "HUCVrll3jzjxSdOyR/e7JQ==")
                                .body("<Retention></Retention>")));
    }

    private static RetentionReport report(ScheduleFixture fixture) {
        return Objects.requireNonNull(fixture.status().retention());
    }

    private static String name(ScheduleFixture fixture, String moment) {
        return ScheduleLabels.name(ScheduleId.of(fixture.schedule()), instant(moment));
    }

    private static Instant instant(String moment) {
        return Instant.parse(moment + ":00:00Z");
    }

    private static List<String> keys(S3Bucket bucket) {
        return bucket.server().requests().keys(bucket.name()).stream().sorted().toList();
    }
}
