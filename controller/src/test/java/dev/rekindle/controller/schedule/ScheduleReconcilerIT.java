package dev.rekindle.controller.schedule;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Condition;
import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.drill.EtcdRestoreDrill;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.controller.ApiFixture;
import dev.rekindle.testing.Core;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a schedule's lifecycle with a manual clock. */
@ApiServer
class ScheduleReconcilerIT {
    private ScheduleFixture fixture;

    @BeforeEach
    void set(KubernetesApi api, TestNamespace namespace) {
        fixture = new ScheduleFixture(api, namespace);
    }

    @AfterEach
    void end() {
        fixture.close();
    }

    @Test
    void leavesControlPlaneToItsNodes() {
        var client = fixture.site.client();
        fixture.site.apply("apiVersion: v1\nkind: Namespace\nmetadata: {name: rekindle-nodes}");
        fixture.site.apply("""
                apiVersion: rekindle.dev/v1alpha1
                kind: EtcdBackupSchedule
                metadata: {name: control-plane, namespace: rekindle-nodes}
                spec: {schedule: "@hourly", immediate: true, template: {source: {controlPlane: {}}, destination: {name: node}}}
                """);
        var schedule = client.resources(EtcdBackupSchedule.class)
                .inNamespace("rekindle-nodes")
                .withName("control-plane");
        try {
            var before = schedule.require().getStatus();

            assertThat(fixture.controller(client).reconcileOnce("rekindle-nodes", "control-plane"))
                    .isEmpty();
            assertThat(schedule.require().getStatus()).isEqualTo(before);
        } finally {
            schedule.delete();
        }
    }

    @Core
    @Test
    void createsUpdatesAndDeletesItsDrill() {
        EtcdBackupSchedule schedule = fixture.createWithoutEtcd("drill: {}");
        var drill = fixture.site
                .client()
                .resources(EtcdRestoreDrill.class)
                .inNamespace(fixture.site.namespace())
                .withName("hourly");
        fixture.reconcile();
        assertThat(drill.require().hasOwnerReferenceFor(schedule)).isTrue();
        assertThat(drill.require().getSpec().schedule()).matches("[0-9]+ [0-9]+ [*] [*] [0-6]");

        fixture.change("{\"spec\": {\"suspend\": true, \"drill\": {\"schedule\": \"H 4 * * *\"}}}");
        fixture.reconcile();
        assertThat(drill.require().getSpec().schedule()).endsWith(" 4 * * *");
        assertThat(drill.require().getSpec().suspend()).isTrue();

        fixture.change("{\"spec\": {\"continuous\": {}}}");
        fixture.reconcile();
        assertThat(drill.require().getSpec().source().pointInTime()).isNotNull();

        fixture.change("{\"spec\": {\"drill\": null}}");
        fixture.reconcile();
        assertThat(drill.get()).isNull();
    }

    @Test
    void createsBackupFromTemplateWhenDue() {
        fixture.createWithoutEtcd("retention: {keepLast: 3}");
        fixture.change("""
                {"spec": {"template": {"labels": {"team": "a"}, "annotations": {"a/b": "c"}, "maxAttempts": 5, "timeout": "2h", "deletionPolicy": "Delete"}}}
                """);

        assertThat(fixture.reconcile().orElseThrow()).isPositive().isLessThanOrEqualTo(Duration.ofMinutes(5));
        assertThat(fixture.names()).isEmpty();
        assertThat(fixture.status().nextScheduleTime()).isEqualTo(fixture.hour(1));
        fixture.moveClockTo(1, 0);
        fixture.reconcile();

        EtcdBackup backup = fixture.backups().getFirst();
        assertThat(fixture.names()).containsExactly(fixture.name(1));
        assertThat(backup.getMetadata().getLabels())
                .containsEntry("team", "a")
                .containsEntry("rekindle.dev/schedule", "hourly")
                .containsEntry(
                        "rekindle.dev/schedule-uid",
                        fixture.schedule().getMetadata().getUid());
        assertThat(backup.getMetadata().getAnnotations()).containsEntry("a/b", "c");
        assertThat(backup.getMetadata().getOwnerReferences()).isEmpty();
        assertThat(backup.getSpec().maxAttempts()).isEqualTo(5);
        assertThat(backup.getSpec().timeout()).isEqualTo("2h");
        assertThat(backup.getSpec().deletionPolicy()).isEqualTo(DeletionPolicy.DELETE);
        assertThat(fixture.status().active()).containsExactly(fixture.name(1));
        assertThat(requireNonNull(fixture.status().lastRun()).scheduledTime()).isEqualTo(fixture.hour(1));
        assertThat(fixture.status().nextScheduleTime()).isEqualTo(fixture.hour(2));
        assertThat(ApiFixture.isTrue(fixture.status().conditions(), Condition.READY))
                .isTrue();
    }

    @Test
    void runsLatestMissedWithinDeadlineAndCountsOthers() {
        fixture.createWithoutEtcd("startingDeadline: 30m");
        fixture.reconcile();
        fixture.moveClockTo(4, 20);
        fixture.reconcile();

        assertThat(fixture.names()).containsExactly(fixture.name(4));
        assertThat(fixture.status().missedRuns()).isEqualTo(3);
        assertThat(requireNonNull(fixture.status().lastMissed()).scheduledTime())
                .isEqualTo(fixture.hour(3));
        fixture.completes(fixture.name(4));
        fixture.moveClockTo(6, 40);
        fixture.reconcile();
        assertThat(fixture.names()).containsExactly(fixture.name(4));
        assertThat(fixture.status().missedRuns()).isEqualTo(5);
        assertThat(requireNonNull(fixture.status().lastMissed()).message()).contains("startingDeadline");
    }

    @Test
    void waitsForActiveBackupUnlessConcurrencyIsAllowed() {
        fixture.createWithoutEtcd();
        fixture.moveClockTo(1, 0);
        fixture.reconcile();
        fixture.moveClockTo(3, 10);
        fixture.reconcile();

        assertThat(fixture.names()).containsExactly(fixture.name(1));
        assertThat(fixture.status().message())
                .contains("the run due " + fixture.hour(3) + " waits for " + fixture.name(1));
        fixture.completes(fixture.name(1));
        fixture.reconcile();
        assertThat(fixture.names()).containsExactly(fixture.name(1), fixture.name(3));
        assertThat(fixture.status().missedRuns()).isEqualTo(1);
        assertThat(requireNonNull(fixture.status().lastSuccess()).backup()).isEqualTo(fixture.name(1));
        fixture.change("{\"spec\": {\"concurrency\": \"Allow\"}}");
        fixture.moveClockTo(4, 0);
        fixture.reconcile();
        assertThat(fixture.names()).hasSize(3);
        assertThat(fixture.status().active()).containsExactly(fixture.name(4), fixture.name(3));
    }

    /** Its store is lost, so its cleanup never finishes. */
    @Test
    void doesNotWaitForBackupStuckInDeletion() {
        fixture.createWithoutEtcd();
        fixture.moveClockTo(1, 0);
        fixture.reconcile();
        fixture.site
                .client()
                .resource(requireNonNull(fixture.site.get(fixture.name(1))))
                .edit(backup -> {
                    backup.getMetadata().setFinalizers(List.of("rekindle.dev/backup"));
                    return backup;
                });
        fixture.site.delete(fixture.name(1));
        fixture.moveClockTo(2, 0);
        fixture.reconcile();
        assertThat(fixture.names()).as("it may still be at work").containsExactly(fixture.name(1));

        fixture.writeStatus(fixture.name(1), "{phase: Deleting, message: the store does not answer}");
        fixture.reconcile();

        assertThat(fixture.names()).containsExactly(fixture.name(1), fixture.name(2));
    }

    @Test
    void takesImmediateBackupOnce() {
        fixture.createWithoutEtcd("immediate: true");
        Instant created = fixture.clock.instant();
        fixture.reconcile();
        fixture.reconcile();

        assertThat(fixture.backups())
                .singleElement()
                .satisfies(one -> assertThat(ScheduledBackup.scheduledTime(one)).isEqualTo(created));
        fixture.completes(fixture.names().getFirst());
        fixture.change("{\"spec\": {\"schedule\": \"30 * * * *\"}}");
        fixture.clock.move(Duration.ofSeconds(5));
        fixture.reconcile();
        assertThat(fixture.names()).as("a changed schedule is not a new one").hasSize(1);
    }

    /** A policy annotates the existing schedule, which keeps its old backups. */
    @Test
    void takesImmediateBackupOfRecreatedEtcd() {
        fixture.createWithoutEtcd("immediate: true");
        fixture.reconcile();
        fixture.completes(fixture.names().getFirst());
        fixture.change("{\"spec\": {\"suspend\": true}}");
        fixture.clock.move(Duration.ofMinutes(70));
        fixture.reconcile();
        Instant made = fixture.clock.instant();
        fixture.clock.move(Duration.ofSeconds(10));

        fixture.change("{\"metadata\": {\"annotations\": {\"rekindle.dev/etcd-created\": \"" + made
                + "\"}}, \"spec\": {\"suspend\": false}}");
        fixture.reconcile();
        fixture.clock.move(Duration.ofSeconds(10));
        fixture.reconcile();

        assertThat(fixture.backups()).hasSize(2);
        assertThat(ScheduledBackup.scheduledTime(fixture.backups().getLast())).isBetween(made, made.plusSeconds(10));
    }

    @Test
    void skipsRunsFromBeforeResumeOrChange() {
        fixture.createWithoutEtcd();
        fixture.reconcile();
        fixture.change("{\"spec\": {\"suspend\": true}}");
        fixture.moveClockTo(3, 30);

        assertThat(fixture.reconcile()).isEmpty();
        assertThat(fixture.status().nextScheduleTime()).isNull();
        assertThat(fixture.status().conditions())
                .first()
                .satisfies(ready -> assertThat(ready.reason()).isEqualTo("Suspended"));
        fixture.change("{\"spec\": {\"suspend\": false}}");
        fixture.reconcile();
        assertThat(fixture.names()).isEmpty();
        assertThat(fixture.status().nextScheduleTime()).isEqualTo(fixture.hour(4));
        assertThat(fixture.status().missedRuns()).isNull();
        fixture.change("{\"spec\": {\"schedule\": \"15 * * * *\"}}");
        fixture.reconcile();
        assertThat(fixture.names()).isEmpty();
        assertThat(fixture.status().nextScheduleTime())
                .isEqualTo(fixture.hour(4).plus(Duration.ofMinutes(15)));
    }

    @Test
    void takesNoDuplicateAfterClockIsSetBack() {
        fixture.createWithoutEtcd();
        fixture.moveClockTo(1, 0);
        fixture.reconcile();
        fixture.completes(fixture.name(1));
        fixture.moveClockTo(0, 58);
        fixture.reconcile();
        fixture.moveClockTo(1, 1);
        fixture.reconcile();

        assertThat(fixture.names()).containsExactly(fixture.name(1));
        fixture.site.delete(fixture.name(1));
        fixture.moveClockTo(1, 2);
        fixture.reconcile();
        assertThat(fixture.names()).as("also when it is gone").isEmpty();
    }

    @Test
    void reportsFailuresAndLimitsTheirHistory() {
        fixture.createWithoutEtcd("failedHistoryLimit: 2");
        for (int i = 1; i <= 4; i++) {
            fixture.moveClockTo(i, 0);
            fixture.reconcile();
            if (i == 1) {
                fixture.completes(fixture.name(i));
            } else {
                fixture.fails(fixture.name(i));
            }
            fixture.reconcile();
        }

        assertThat(fixture.names()).containsExactly(fixture.name(1), fixture.name(3), fixture.name(4));
        assertThat(requireNonNull(fixture.status().lastFailure()).reason()).isEqualTo("SourceUnreachable");
        assertThat(requireNonNull(fixture.status().lastSuccess()).backup()).isEqualTo(fixture.name(1));
        assertThat(ApiFixture.isTrue(fixture.status().conditions(), Condition.RECONCILING))
                .isTrue();
        assertThat(fixture.status().message()).contains(fixture.name(4), "SourceUnreachable", "no member answers");
        fixture.moveClockTo(5, 0);
        fixture.reconcile();
        fixture.completes(fixture.name(5));
        fixture.reconcile();
        assertThat(ApiFixture.isTrue(fixture.status().conditions(), Condition.READY))
                .isTrue();
        assertThat(fixture.status().completed()).isEqualTo(2);
    }

    /** The backup reconciler may update a finished backup without triggering the schedule. */
    @Core
    @Test
    void requeuesAfterDeletionConflict() {
        fixture.createWithoutEtcd("failedHistoryLimit: 0");
        fixture.moveClockTo(1, 0);
        fixture.reconcile();
        fixture.fails(fixture.name(1));

        assertThat(fixture.reconcileWithConflict(fixture.name(1)))
                .hasValueSatisfying(again -> assertThat(again).isLessThanOrEqualTo(Duration.ofSeconds(1)));
        assertThat(fixture.names()).containsExactly(fixture.name(1));
        fixture.reconcile();
        assertThat(fixture.names()).isEmpty();
    }

    @Test
    void reportsInvalidSpecAndRecovers() {
        fixture.createWithoutEtcd();
        fixture.change("{\"spec\": {\"schedule\": \"0 0 31 2 *\"}}");

        assertThat(fixture.reconcile()).isEmpty();
        assertThat(ApiFixture.isTrue(fixture.status().conditions(), Condition.STALLED))
                .isTrue();
        assertThat(fixture.status().message()).contains("never runs");
        fixture.change("{\"spec\": {\"schedule\": \"0 * * * *\"}}");
        fixture.reconcile();
        assertThat(ApiFixture.isTrue(fixture.status().conditions(), Condition.READY))
                .isTrue();
    }

    @Test
    void neverAdoptsUnrelatedBackup() {
        fixture.createWithoutEtcd();
        fixture.site.backup(fixture.name(1), "nowhere", fixture.unreachableUrl());
        fixture.moveClockTo(1, 0);
        fixture.reconcile();

        assertThat(requireNonNull(fixture.status().lastMissed()).message())
                .contains("already exists and does not belong to this schedule");
        assertThat(fixture.status().lastRun()).isNull();
        assertThat(fixture.status().missedRuns()).isEqualTo(1);
    }

    /** Creation and status are two writes. */
    @Test
    void takesEachBackupOnceAfterCrashAtAnyWrite() {
        fixture.createWithoutEtcd();
        fixture.reconcile();
        int killed = 0;
        for (int i = 1; i <= 6; i++) {
            fixture.moveClockTo(i, 0);
            killed += fixture.reconcileAndCrash((i - 1) % 3) ? 1 : 0;
            fixture.reconcile();
            fixture.completes(fixture.name(i));
            fixture.reconcile();
        }

        assertThat(killed).isEqualTo(4);
        assertThat(fixture.backups()).hasSize(6);
        assertThat(fixture.status().missedRuns()).isNull();
        assertThat(fixture.status().completed()).isEqualTo(6);
    }

    @Test
    void twoControllersTakeEachBackupOnce() throws InterruptedException, ExecutionException {
        fixture.createWithoutEtcd("concurrency: Allow");
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 1; i <= 5; i++) {
                fixture.moveClockTo(2 * i, 30);
                List<Future<?>> looks = new ArrayList<>();
                for (int j = 0; j < 4; j++) {
                    looks.add(threads.submit(() -> fixture.controller(fixture.site.client())
                            .reconcileOnce(fixture.site.namespace(), "hourly")));
                }
                for (Future<?> look : looks) {
                    look.get();
                }
                fixture.reconcile();
            }
        }

        assertThat(fixture.backups()).hasSize(5);
        assertThat(fixture.status().missedRuns()).isEqualTo(5);
    }
}
