package dev.rekindle.controller.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.schedule.RetentionAction;
import dev.rekindle.api.schedule.RetentionReport;
import dev.rekindle.controller.MissingBinding;
import dev.rekindle.controller.schedule.RetentionDecisions.BackupsInUse;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.StoreServer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Retention over real backups of a real etcd in a real store. */
@ApiServer
@Slow
class RetentionPassIT {
    private static final Duration SOON = Duration.ofMinutes(3);

    @Test
    void deletesNothingWhileAnybodyCouldSetTheLabels(
            KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                ScheduleFixture fixture = new ScheduleFixture(api, namespace)) {
            fixture.takeBackups();
            fixture.create(fixture.site.destination(bucket), etcd.clientUrl(), "retention: {keepLast: 2, minAge: 0s}");
            takes(fixture, 1);
            takes(fixture, 2);
            takes(fixture, 3);

            try (var _ = MissingBinding.of(api.client(), "schedule-marks")) {
                takes(fixture, 4);
                assertThat(report(fixture).message()).contains("schedule-marks has no binding");
                assertThat(fixture.names()).hasSize(4);
            }
            fixture.reconcile();
            gone(fixture, 1);
        }
    }

    @Test
    void deletesOnlyExpiredBackupsWithTheirObjects(
            KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                ScheduleFixture fixture = new ScheduleFixture(api, namespace)) {
            String destination = fixture.site.destination(bucket);
            fixture.takeBackups();
            fixture.site.backup("by-hand", destination, etcd.clientUrl());
            fixture.site.awaitEnd("by-hand");
            fixture.create(destination, etcd.clientUrl(), "retention: {keepLast: 2, minAge: 0s}");

            takes(fixture, 1);
            takes(fixture, 2);
            takes(fixture, 3);
            assertThat(actions(fixture))
                    .containsExactly(RetentionAction.CANDIDATE, RetentionAction.KEEP, RetentionAction.KEEP);
            takes(fixture, 4);
            gone(fixture, 1);
            assertThat(report(fixture).removed()).isEqualTo(1);
            assertThat(report(fixture).actedTime()).isNotNull();
            assertThat(report(fixture).decisions().getFirst()).satisfies(first -> {
                assertThat(first.backup()).isEqualTo(fixture.name(1));
                assertThat(first.action()).isEqualTo(RetentionAction.DELETE);
                assertThat(first.reason()).contains("no rule keeps it");
            });

            // Crash before each write in turn: run status, plan, annotation, deletion, result.
            int killed = 0;
            for (int hour = 5; hour <= 10; hour++) {
                fixture.moveClockTo(hour, 0);
                fixture.reconcile();
                fixture.site.await(fixture.name(hour), "complete", status -> status.phase() == BackupPhase.COMPLETED);
                killed += fixture.reconcileAndCrash(hour - 5) ? 1 : 0;
                fixture.reconcile();
                gone(fixture, hour - 3);
            }
            assertThat(killed).isEqualTo(6);
            assertThat(report(fixture).removed()).isEqualTo(7);
            assertThat(fixture.names()).hasSize(4).contains("by-hand");
            assertThat(keys(bucket)).isEqualTo(objectsOf(fixture));

            // The default minAge keeps the last 24 hours, and the message reports that.
            fixture.change("{\"spec\": {\"retention\": {\"minAge\": null}}}");
            fixture.reconcile();
            assertThat(report(fixture).message()).isEqualTo("3 backups: 2 kept, 1 held until it is 24h old (minAge)");
            fixture.change("{\"spec\": {\"retention\": {\"minAge\": \"0s\"}}}");

            // A failed backup deletes nothing, and a changed rule deletes nothing immediately.
            fixture.change("{\"spec\": {\"retention\": {\"keepLast\": 1, \"dryRun\": true}}}");
            fixture.reconcile();
            assertThat(actions(fixture))
                    .containsExactly(RetentionAction.CANDIDATE, RetentionAction.CANDIDATE, RetentionAction.KEEP);
            takes(fixture, 11);
            assertThat(report(fixture).message()).contains("dryRun: nothing is deleted");
            assertThat(fixture.names()).hasSize(5);

            // A backup that a restore may read is kept.
            fixture.site.apply("""
                    apiVersion: rekindle.dev/v1alpha1
                    kind: EtcdRestore
                    metadata: {name: back, namespace: %s}
                    spec:
                      source: {backup: {name: %s}}
                      target: {statefulSet: {name: etcd}}
                    """.formatted(fixture.site.namespace(), fixture.name(8)));
            fixture.change("{\"spec\": {\"retention\": {\"dryRun\": false}}}");
            fixture.reconcile();
            takes(fixture, 12);
            gone(fixture, 9);
            assertThat(fixture.names()).contains(fixture.name(8));
            assertThat(report(fixture).decisions())
                    .anySatisfy(one -> assertThat(one.reason()).contains("EtcdRestore/back may still read it"));

            // So is one that a clone into another namespace may read.
            fixture.site.apply("""
                    apiVersion: rekindle.dev/v1alpha1
                    kind: EtcdRestore
                    metadata: {name: clone, namespace: default}
                    spec:
                      source: {latest: {cluster: etcd, namespace: %s}}
                      target: {statefulSet: {name: etcd}}
                    """.formatted(fixture.site.namespace()));
            assertThat(BackupsInUse.of(fixture.site.client(), fixture.site.namespace())
                            .open())
                    .extracting(restore -> restore.getMetadata().getName())
                    .containsExactlyInAnyOrder("back", "clone");
            assertThat(BackupsInUse.of(fixture.site.client(), "elsewhere").open())
                    .isEmpty();
            fixture.site
                    .client()
                    .resources(EtcdRestore.class)
                    .inNamespace("default")
                    .withName("clone")
                    .delete();

            // An overwritten backup does not justify deleting another.
            String newest = Objects.requireNonNull(
                            fixture.site.get(fixture.name(12)).getStatus().object())
                    .key();
            fixture.moveClockTo(13, 0);
            fixture.reconcile();
            fixture.site.await(fixture.name(13), "complete", status -> status.phase() == BackupPhase.COMPLETED);
            String lost = Objects.requireNonNull(
                            fixture.site.get(fixture.name(13)).getStatus().object())
                    .key();
            bucket.server().requests().put(bucket.name(), "production/" + lost, new byte[] {1});
            fixture.reconcile();
            assertThat(report(fixture).notes().getFirst()).contains("nothing is deleted", fixture.name(13));
            assertThat(keys(bucket)).contains("production/" + newest);
        }
    }

    /** A candidate must be visible in the status for a whole interval before it is deleted. */
    @Test
    void resumedPassKeepsItsNewCandidates(
            KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                ScheduleFixture fixture = new ScheduleFixture(api, namespace)) {
            fixture.takeBackups();
            fixture.create(fixture.site.destination(bucket), etcd.clientUrl(), "retention: {keepLast: 1, minAge: 0s}");
            takes(fixture, 1);
            takes(fixture, 2);
            fixture.moveClockTo(3, 0);
            fixture.reconcileWithConflict(fixture.name(1));
            fixture.site.await(fixture.name(3), "complete", status -> status.phase() == BackupPhase.COMPLETED);
            fixture.reconcileWithConflict(fixture.name(1));
            assertThat(actions(fixture))
                    .containsExactly(RetentionAction.DELETE, RetentionAction.CANDIDATE, RetentionAction.KEEP);

            fixture.reconcile();

            gone(fixture, 1);
            assertThat(fixture.names()).containsExactly(fixture.name(2), fixture.name(3));
            takes(fixture, 4);
            gone(fixture, 2);
        }
    }

    private static void takes(ScheduleFixture fixture, int hour) {
        fixture.moveClockTo(hour, 0);
        fixture.reconcile();
        fixture.site.await(fixture.name(hour), "complete", status -> status.phase() == BackupPhase.COMPLETED);
        fixture.reconcile();
        assertThat(fixture.site.get(fixture.name(hour)).getSpec().deletionPolicy())
                .isEqualTo(DeletionPolicy.RETAIN);
    }

    private static void gone(ScheduleFixture fixture, int hour) {
        fixture.site.awaitGone(fixture.name(hour), SOON);
    }

    private static RetentionReport report(ScheduleFixture fixture) {
        return Objects.requireNonNull(fixture.status().retention());
    }

    private static List<RetentionAction> actions(ScheduleFixture fixture) {
        return report(fixture).decisions().stream()
                .map(RetentionReport.Decided::action)
                .toList();
    }

    private static List<String> keys(S3Bucket bucket) {
        return bucket.server().requests().keys(bucket.name()).stream().sorted().toList();
    }

    private static List<String> objectsOf(ScheduleFixture fixture) {
        return fixture.backups().stream()
                .map(ScheduleFixture::object)
                .flatMap(object -> Stream.of(object.key(), object.manifestKey()))
                .map(key -> "production/" + key)
                .sorted()
                .collect(Collectors.toList());
    }
}
