package dev.rekindle.controller.schedule;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Condition;
import dev.rekindle.api.schedule.ScheduledRun;
import dev.rekindle.controller.ApiFixture;
import dev.rekindle.controller.schedule.ScheduledBackup.ScheduleLabels;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a schedule after a clock that was hours ahead is corrected. */
@ApiServer
class ClockAheadIT {
    private ScheduleFixture fixture;

    @BeforeEach
    void set(KubernetesApi api, TestNamespace namespace) {
        fixture = new ScheduleFixture(api, namespace);
        fixture.createWithoutEtcd();
        fixture.reconcile();
    }

    @AfterEach
    void end() {
        fixture.close();
    }

    /** The names for some future runs are already in use. */
    @Test
    void takesExactlyOneBackupForEachFutureRun() {
        for (int hour = 6; hour <= 8; hour++) {
            fixture.moveClockTo(hour, 0);
            fixture.reconcile();
            fixture.completes(fixture.name(hour));
        }
        fixture.reconcile();
        fixture.moveClockTo(3, 30);
        fixture.reconcile();
        assertThat(fixture.status().nextScheduleTime()).isEqualTo(fixture.hour(4));
        Long missed = fixture.status().missedRuns();

        for (int hour = 4; hour <= 9; hour++) {
            fixture.moveClockTo(hour, 0);
            assertThat(fixture.reconcileAndCrash(1)).as("killed").isTrue();
            fixture.reconcile();
            fixture.completes(requireNonNull(fixture.status().lastRun()).backup());
        }

        assertThat(fixture.names())
                .containsExactlyInAnyOrder(
                        fixture.name(6),
                        fixture.name(7),
                        fixture.name(8),
                        fixture.name(4),
                        fixture.name(5),
                        again(6),
                        again(7),
                        again(8),
                        fixture.name(9));
        assertThat(fixture.status().missedRuns()).isEqualTo(missed);
    }

    @Test
    void futureSuccessDoesNotHideFailure() {
        fixture.moveClockTo(25, 0);
        fixture.reconcile();
        fixture.completes(fixture.name(25));
        fixture.reconcile();
        fixture.moveClockTo(1, 30);
        fixture.reconcile();
        ScheduledRun success = requireNonNull(fixture.status().lastSuccess());
        assertThat(success.backup()).isEqualTo(fixture.name(25));
        assertThat(success.completionTime()).isEqualTo(fixture.clock.instant());

        fixture.moveClockTo(2, 0);
        fixture.reconcile();
        fixture.fails(fixture.name(2));
        fixture.reconcile();

        assertThat(requireNonNull(fixture.status().lastFailure()).backup()).isEqualTo(fixture.name(2));
        assertThat(fixture.status().lastSuccess()).isEqualTo(success);
        assertThat(ApiFixture.isTrue(fixture.status().conditions(), Condition.READY))
                .isFalse();
        ScheduleStatistics facts = ScheduleStatistics.of(List.of(fixture.schedule()), fixture.backups())
                .getFirst();
        assertThat(facts.succeededLast()).contains(false);
        assertThat(facts.lastSuccess()).isEqualTo(success.completionTime());
        assertThat(facts.lastVerified(Set.of())).isEqualTo(success.completionTime());
    }

    /** Alerts depend on the age of the last backup and of the last verification. */
    @Test
    void distrustsFutureCompletionTime() {
        fixture.moveClockTo(1, 0);
        fixture.reconcile();
        fixture.moveClockTo(25, 0);
        fixture.completes(fixture.name(1));
        fixture.moveClockTo(1, 30);
        fixture.reconcile();

        assertThat(requireNonNull(fixture.status().lastSuccess()).completionTime())
                .isEqualTo(fixture.clock.instant());
        ScheduleStatistics facts = ScheduleStatistics.of(List.of(fixture.schedule()), fixture.backups())
                .getFirst();
        assertThat(facts.lastVerified(Set.of())).isEqualTo(fixture.clock.instant());
        fixture.moveClockTo(2, 0);
        fixture.reconcile();
        assertThat(fixture.names()).containsExactlyInAnyOrder(fixture.name(1), fixture.name(2));
    }

    /** No backup would ever be newer than the etcd. */
    @Test
    void doesNotLoopOnFutureEtcdCreationTime() {
        fixture.change("{\"spec\": {\"suspend\": true}}");
        fixture.reconcile();
        fixture.change(
                "{\"metadata\": {\"annotations\": {\"%s\": \"%s\"}}, \"spec\": {\"suspend\": false, \"immediate\": true}}"
                        .formatted(PolicyAnnotations.ETCD_CREATED, fixture.hour(6)));
        fixture.moveClockTo(1, 10);
        fixture.reconcile();
        fixture.moveClockTo(2, 0);
        fixture.reconcile();
        fixture.completes(fixture.name(2));

        fixture.reconcile();

        assertThat(fixture.names()).containsExactly(fixture.name(2));
    }

    private String again(int hour) {
        return ScheduleLabels.name(
                ScheduleId.of(fixture.schedule()), fixture.hour(hour).plusSeconds(1));
    }
}
