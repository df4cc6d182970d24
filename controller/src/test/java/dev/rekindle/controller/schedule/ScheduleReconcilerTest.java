package dev.rekindle.controller.schedule;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Condition;
import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.controller.Site;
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
class ScheduleReconcilerTest {
    private ScheduleScene scene;

    @BeforeEach
    void set(KubernetesApi api, TestNamespace namespace) {
        scene = new ScheduleScene(api, namespace);
    }

    @AfterEach
    void end() {
        scene.close();
    }

    @Test
    void createsBackupFromTemplateWhenDue() {
        scene.createNowhere("retention: {keepLast: 3}");
        scene.change("""
                {"spec": {"template": {"labels": {"team": "a"}, "annotations": {"a/b": "c"}, "maxAttempts": 5, "timeout": "2h", "deletionPolicy": "Delete"}}}
                """);

        assertThat(scene.look().orElseThrow()).isPositive().isLessThanOrEqualTo(Duration.ofMinutes(5));
        assertThat(scene.names()).isEmpty();
        assertThat(scene.status().nextScheduleTime()).isEqualTo(scene.hour(1));
        scene.to(1, 0);
        scene.look();

        EtcdBackup backup = scene.backups().getFirst();
        assertThat(scene.names()).containsExactly(scene.name(1));
        assertThat(backup.getMetadata().getLabels())
                .containsEntry("team", "a")
                .containsEntry("rekindle.dev/schedule", "hourly")
                .containsEntry(
                        "rekindle.dev/schedule-uid",
                        scene.schedule().getMetadata().getUid());
        assertThat(backup.getMetadata().getAnnotations()).containsEntry("a/b", "c");
        assertThat(backup.getMetadata().getOwnerReferences()).isEmpty();
        assertThat(backup.getSpec().maxAttempts()).isEqualTo(5);
        assertThat(backup.getSpec().timeout()).isEqualTo("2h");
        assertThat(backup.getSpec().deletionPolicy()).isEqualTo(DeletionPolicy.DELETE);
        assertThat(scene.status().active()).containsExactly(scene.name(1));
        assertThat(requireNonNull(scene.status().lastRun()).scheduledTime()).isEqualTo(scene.hour(1));
        assertThat(scene.status().nextScheduleTime()).isEqualTo(scene.hour(2));
        assertThat(Site.holds(scene.status().conditions(), Condition.READY)).isTrue();
    }

    @Test
    void runsLatestMissedWithinDeadlineAndCountsOthers() {
        scene.createNowhere("startingDeadline: 30m");
        scene.look();
        scene.to(4, 20);
        scene.look();

        assertThat(scene.names()).containsExactly(scene.name(4));
        assertThat(scene.status().missedRuns()).isEqualTo(3);
        assertThat(requireNonNull(scene.status().lastMissed()).scheduledTime()).isEqualTo(scene.hour(3));
        scene.completes(scene.name(4));
        scene.to(6, 40);
        scene.look();
        assertThat(scene.names()).containsExactly(scene.name(4));
        assertThat(scene.status().missedRuns()).isEqualTo(5);
        assertThat(requireNonNull(scene.status().lastMissed()).message()).contains("startingDeadline");
    }

    @Test
    void waitsForActiveBackupUnlessConcurrencyIsAllowed() {
        scene.createNowhere();
        scene.to(1, 0);
        scene.look();
        scene.to(3, 10);
        scene.look();

        assertThat(scene.names()).containsExactly(scene.name(1));
        assertThat(scene.status().message()).contains("the run due " + scene.hour(3) + " waits for " + scene.name(1));
        scene.completes(scene.name(1));
        scene.look();
        assertThat(scene.names()).containsExactly(scene.name(1), scene.name(3));
        assertThat(scene.status().missedRuns()).isEqualTo(1);
        assertThat(requireNonNull(scene.status().lastSuccess()).backup()).isEqualTo(scene.name(1));
        scene.change("{\"spec\": {\"concurrency\": \"Allow\"}}");
        scene.to(4, 0);
        scene.look();
        assertThat(scene.names()).hasSize(3);
        assertThat(scene.status().active()).containsExactly(scene.name(4), scene.name(3));
    }

    /** Its store is lost, so its cleanup never finishes. */
    @Test
    void doesNotWaitForBackupStuckInDeletion() {
        scene.createNowhere();
        scene.to(1, 0);
        scene.look();
        scene.site
                .client()
                .resource(requireNonNull(scene.site.get(scene.name(1))))
                .edit(backup -> {
                    backup.getMetadata().setFinalizers(List.of("rekindle.dev/backup"));
                    return backup;
                });
        scene.site.delete(scene.name(1));
        scene.to(2, 0);
        scene.look();
        assertThat(scene.names()).as("it may still be at work").containsExactly(scene.name(1));

        scene.play(scene.name(1), "{phase: Deleting, message: the store does not answer}");
        scene.look();

        assertThat(scene.names()).containsExactly(scene.name(1), scene.name(2));
    }

    @Test
    void takesImmediateBackupOnce() {
        scene.createNowhere("immediate: true");
        Instant created = scene.clock.instant();
        scene.look();
        scene.look();

        assertThat(scene.backups())
                .singleElement()
                .satisfies(one -> assertThat(OwnBackup.moment(one)).isEqualTo(created));
        scene.completes(scene.names().getFirst());
        scene.change("{\"spec\": {\"schedule\": \"30 * * * *\"}}");
        scene.clock.move(Duration.ofSeconds(5));
        scene.look();
        assertThat(scene.names()).as("a changed schedule is not a new one").hasSize(1);
    }

    /** A policy annotates the existing schedule, which keeps its old backups. */
    @Test
    void takesImmediateBackupOfRecreatedEtcd() {
        scene.createNowhere("immediate: true");
        scene.look();
        scene.completes(scene.names().getFirst());
        scene.change("{\"spec\": {\"suspend\": true}}");
        scene.clock.move(Duration.ofMinutes(70));
        scene.look();
        Instant made = scene.clock.instant();
        scene.clock.move(Duration.ofSeconds(10));

        scene.change("{\"metadata\": {\"annotations\": {\"rekindle.dev/etcd-created\": \"" + made
                + "\"}}, \"spec\": {\"suspend\": false}}");
        scene.look();
        scene.clock.move(Duration.ofSeconds(10));
        scene.look();

        assertThat(scene.backups()).hasSize(2);
        assertThat(OwnBackup.moment(scene.backups().getLast())).isBetween(made, made.plusSeconds(10));
    }

    @Test
    void skipsRunsFromBeforeResumeOrChange() {
        scene.createNowhere();
        scene.look();
        scene.change("{\"spec\": {\"suspend\": true}}");
        scene.to(3, 30);

        assertThat(scene.look()).isEmpty();
        assertThat(scene.status().nextScheduleTime()).isNull();
        assertThat(scene.status().conditions())
                .first()
                .satisfies(ready -> assertThat(ready.reason()).isEqualTo("Suspended"));
        scene.change("{\"spec\": {\"suspend\": false}}");
        scene.look();
        assertThat(scene.names()).isEmpty();
        assertThat(scene.status().nextScheduleTime()).isEqualTo(scene.hour(4));
        assertThat(scene.status().missedRuns()).isNull();
        scene.change("{\"spec\": {\"schedule\": \"15 * * * *\"}}");
        scene.look();
        assertThat(scene.names()).isEmpty();
        assertThat(scene.status().nextScheduleTime()).isEqualTo(scene.hour(4).plus(Duration.ofMinutes(15)));
    }

    @Test
    void takesNoDuplicateAfterClockIsSetBack() {
        scene.createNowhere();
        scene.to(1, 0);
        scene.look();
        scene.completes(scene.name(1));
        scene.to(0, 58);
        scene.look();
        scene.to(1, 1);
        scene.look();

        assertThat(scene.names()).containsExactly(scene.name(1));
        scene.site.delete(scene.name(1));
        scene.to(1, 2);
        scene.look();
        assertThat(scene.names()).as("also when it is gone").isEmpty();
    }

    @Test
    void reportsFailuresAndLimitsTheirHistory() {
        scene.createNowhere("failedHistoryLimit: 2");
        for (int i = 1; i <= 4; i++) {
            scene.to(i, 0);
            scene.look();
            if (i == 1) {
                scene.completes(scene.name(i));
            } else {
                scene.fails(scene.name(i));
            }
            scene.look();
        }

        assertThat(scene.names()).containsExactly(scene.name(1), scene.name(3), scene.name(4));
        assertThat(requireNonNull(scene.status().lastFailure()).reason()).isEqualTo("SourceUnreachable");
        assertThat(requireNonNull(scene.status().lastSuccess()).backup()).isEqualTo(scene.name(1));
        assertThat(Site.holds(scene.status().conditions(), Condition.RECONCILING))
                .isTrue();
        assertThat(scene.status().message()).contains(scene.name(4), "SourceUnreachable", "no member answers");
        scene.to(5, 0);
        scene.look();
        scene.completes(scene.name(5));
        scene.look();
        assertThat(Site.holds(scene.status().conditions(), Condition.READY)).isTrue();
        assertThat(scene.status().completed()).isEqualTo(2);
    }

    /** The backup reconciler may update a finished backup without triggering the schedule. */
    @Test
    void requeuesAfterDeletionConflict() {
        scene.createNowhere("failedHistoryLimit: 0");
        scene.to(1, 0);
        scene.look();
        scene.fails(scene.name(1));

        assertThat(scene.lookWhileSomebodyChanges(scene.name(1)))
                .hasValueSatisfying(again -> assertThat(again).isLessThanOrEqualTo(Duration.ofSeconds(1)));
        assertThat(scene.names()).containsExactly(scene.name(1));
        scene.look();
        assertThat(scene.names()).isEmpty();
    }

    @Test
    void reportsInvalidSpecAndRecovers() {
        scene.createNowhere();
        scene.change("{\"spec\": {\"schedule\": \"0 0 31 2 *\"}}");

        assertThat(scene.look()).isEmpty();
        assertThat(Site.holds(scene.status().conditions(), Condition.STALLED)).isTrue();
        assertThat(scene.status().message()).contains("never runs");
        scene.change("{\"spec\": {\"schedule\": \"0 * * * *\"}}");
        scene.look();
        assertThat(Site.holds(scene.status().conditions(), Condition.READY)).isTrue();
    }

    @Test
    void neverAdoptsUnrelatedBackup() {
        scene.createNowhere();
        scene.site.backup(scene.name(1), "nowhere", scene.silent());
        scene.to(1, 0);
        scene.look();

        assertThat(requireNonNull(scene.status().lastMissed()).message())
                .contains("already exists and does not belong to this schedule");
        assertThat(scene.status().lastRun()).isNull();
        assertThat(scene.status().missedRuns()).isEqualTo(1);
    }

    /** Creation and status are two writes. */
    @Test
    void takesEachBackupOnceAfterCrashAtAnyWrite() {
        scene.createNowhere();
        scene.look();
        int killed = 0;
        for (int i = 1; i <= 6; i++) {
            scene.to(i, 0);
            killed += scene.lookAndDie((i - 1) % 3) ? 1 : 0;
            scene.look();
            scene.completes(scene.name(i));
            scene.look();
        }

        assertThat(killed).isEqualTo(4);
        assertThat(scene.backups()).hasSize(6);
        assertThat(scene.status().missedRuns()).isNull();
        assertThat(scene.status().completed()).isEqualTo(6);
    }

    @Test
    void twoControllersTakeEachBackupOnce() throws InterruptedException, ExecutionException {
        scene.createNowhere("concurrency: Allow");
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 1; i <= 5; i++) {
                scene.to(2 * i, 30);
                List<Future<?>> looks = new ArrayList<>();
                for (int j = 0; j < 4; j++) {
                    looks.add(threads.submit(
                            () -> scene.controller(scene.site.client()).look(scene.site.namespace(), "hourly")));
                }
                for (Future<?> look : looks) {
                    look.get();
                }
                scene.look();
            }
        }

        assertThat(scene.backups()).hasSize(5);
        assertThat(scene.status().missedRuns()).isEqualTo(5);
    }
}
