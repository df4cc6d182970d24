package dev.rekindle.controller.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.schedule.RetentionAction;
import dev.rekindle.api.schedule.RetentionReport;
import dev.rekindle.controller.schedule.RetentionOutlook.BackupsInUse;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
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
class RetentionPassTest {
    private static final Duration SOON = Duration.ofMinutes(3);

    @Test
    void deletesOnlyExpiredBackupsWithTheirObjects(
            KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                ScheduleScene scene = new ScheduleScene(api, namespace)) {
            String destination = scene.site.destination(bucket);
            scene.takeBackups();
            scene.site.backup("by-hand", destination, etcd.clientUrl());
            scene.site.awaitEnd("by-hand");
            scene.create(destination, etcd.clientUrl(), "retention: {keepLast: 2, minAge: 0s}");

            takes(scene, 1);
            takes(scene, 2);
            takes(scene, 3);
            assertThat(actions(scene))
                    .containsExactly(RetentionAction.CANDIDATE, RetentionAction.KEEP, RetentionAction.KEEP);
            takes(scene, 4);
            gone(scene, 1);
            assertThat(report(scene).removed()).isEqualTo(1);
            assertThat(report(scene).actedTime()).isNotNull();
            assertThat(report(scene).decisions().getFirst()).satisfies(first -> {
                assertThat(first.backup()).isEqualTo(scene.name(1));
                assertThat(first.action()).isEqualTo(RetentionAction.DELETE);
                assertThat(first.reason()).contains("no rule keeps it");
            });

            // Crash before each write in turn: run status, plan, annotation, deletion, result.
            int killed = 0;
            for (int hour = 5; hour <= 10; hour++) {
                scene.to(hour, 0);
                scene.look();
                scene.site.await(scene.name(hour), "complete", status -> status.phase() == BackupPhase.COMPLETED);
                killed += scene.lookAndDie(hour - 5) ? 1 : 0;
                scene.look();
                gone(scene, hour - 3);
            }
            assertThat(killed).isEqualTo(6);
            assertThat(report(scene).removed()).isEqualTo(7);
            assertThat(scene.names()).hasSize(4).contains("by-hand");
            assertThat(keys(bucket)).isEqualTo(objectsOf(scene));

            // The default minAge keeps the last 24 hours, and the message reports that.
            scene.change("{\"spec\": {\"retention\": {\"minAge\": null}}}");
            scene.look();
            assertThat(report(scene).message()).isEqualTo("3 backups: 2 kept, 1 held until it is 24h old (minAge)");
            scene.change("{\"spec\": {\"retention\": {\"minAge\": \"0s\"}}}");

            // A failed backup deletes nothing, and a changed rule deletes nothing immediately.
            scene.change("{\"spec\": {\"retention\": {\"keepLast\": 1, \"dryRun\": true}}}");
            scene.look();
            assertThat(actions(scene))
                    .containsExactly(RetentionAction.CANDIDATE, RetentionAction.CANDIDATE, RetentionAction.KEEP);
            takes(scene, 11);
            assertThat(report(scene).message()).contains("dryRun: nothing is deleted");
            assertThat(scene.names()).hasSize(5);

            // A backup that a restore may read is kept.
            scene.site.apply("""
                    apiVersion: rekindle.dev/v1alpha1
                    kind: EtcdRestore
                    metadata: {name: back, namespace: %s}
                    spec:
                      source: {backup: {name: %s}}
                      target: {statefulSet: {name: etcd}}
                    """.formatted(scene.site.namespace(), scene.name(8)));
            scene.change("{\"spec\": {\"retention\": {\"dryRun\": false}}}");
            scene.look();
            takes(scene, 12);
            gone(scene, 9);
            assertThat(scene.names()).contains(scene.name(8));
            assertThat(report(scene).decisions())
                    .anySatisfy(one -> assertThat(one.reason()).contains("EtcdRestore/back may still read it"));

            // So is one that a clone into another namespace may read.
            scene.site.apply("""
                    apiVersion: rekindle.dev/v1alpha1
                    kind: EtcdRestore
                    metadata: {name: clone, namespace: default}
                    spec:
                      source: {latest: {cluster: etcd, namespace: %s}}
                      target: {statefulSet: {name: etcd}}
                    """.formatted(scene.site.namespace()));
            assertThat(BackupsInUse.of(scene.site.client(), scene.site.namespace())
                            .open())
                    .extracting(restore -> restore.getMetadata().getName())
                    .containsExactlyInAnyOrder("back", "clone");
            assertThat(BackupsInUse.of(scene.site.client(), "elsewhere").open()).isEmpty();
            scene.site
                    .client()
                    .resources(EtcdRestore.class)
                    .inNamespace("default")
                    .withName("clone")
                    .delete();

            // An overwritten backup does not justify deleting another.
            String newest = Objects.requireNonNull(
                            scene.site.get(scene.name(12)).getStatus().object())
                    .key();
            scene.to(13, 0);
            scene.look();
            scene.site.await(scene.name(13), "complete", status -> status.phase() == BackupPhase.COMPLETED);
            String lost = Objects.requireNonNull(
                            scene.site.get(scene.name(13)).getStatus().object())
                    .key();
            bucket.server().requests().put(bucket.name(), "production/" + lost, new byte[] {1});
            scene.look();
            assertThat(report(scene).notes().getFirst()).contains("nothing is deleted", scene.name(13));
            assertThat(keys(bucket)).contains("production/" + newest);
        }
    }

    /** A candidate must be visible in the status for a whole interval before it is deleted. */
    @Test
    void resumedPassKeepsItsNewCandidates(
            KubernetesApi api, TestNamespace namespace, @ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
        try (EtcdProcess etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
                ScheduleScene scene = new ScheduleScene(api, namespace)) {
            scene.takeBackups();
            scene.create(scene.site.destination(bucket), etcd.clientUrl(), "retention: {keepLast: 1, minAge: 0s}");
            takes(scene, 1);
            takes(scene, 2);
            scene.to(3, 0);
            scene.lookWhileSomebodyChanges(scene.name(1));
            scene.site.await(scene.name(3), "complete", status -> status.phase() == BackupPhase.COMPLETED);
            scene.lookWhileSomebodyChanges(scene.name(1));
            assertThat(actions(scene))
                    .containsExactly(RetentionAction.DELETE, RetentionAction.CANDIDATE, RetentionAction.KEEP);

            scene.look();

            gone(scene, 1);
            assertThat(scene.names()).containsExactly(scene.name(2), scene.name(3));
            takes(scene, 4);
            gone(scene, 2);
        }
    }

    private static void takes(ScheduleScene scene, int hour) {
        scene.to(hour, 0);
        scene.look();
        scene.site.await(scene.name(hour), "complete", status -> status.phase() == BackupPhase.COMPLETED);
        scene.look();
        assertThat(scene.site.get(scene.name(hour)).getSpec().deletionPolicy()).isEqualTo(DeletionPolicy.RETAIN);
    }

    private static void gone(ScheduleScene scene, int hour) {
        scene.site.awaitGone(scene.name(hour), SOON);
    }

    private static RetentionReport report(ScheduleScene scene) {
        return Objects.requireNonNull(scene.status().retention());
    }

    private static List<RetentionAction> actions(ScheduleScene scene) {
        return report(scene).decisions().stream()
                .map(RetentionReport.Decided::action)
                .toList();
    }

    private static List<String> keys(S3Bucket bucket) {
        return bucket.server().requests().keys(bucket.name()).stream().sorted().toList();
    }

    private static List<String> objectsOf(ScheduleScene scene) {
        return scene.backups().stream()
                .map(ScheduleScene::object)
                .flatMap(object -> Stream.of(object.key(), object.manifestKey()))
                .map(key -> "production/" + key)
                .sorted()
                .collect(Collectors.toList());
    }
}
