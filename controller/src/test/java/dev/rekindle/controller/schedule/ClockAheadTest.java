package dev.rekindle.controller.schedule;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Condition;
import dev.rekindle.api.schedule.ScheduledRun;
import dev.rekindle.controller.Site;
import dev.rekindle.controller.schedule.ScheduleResources.ScheduleId;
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
class ClockAheadTest {
    private ScheduleScene scene;

    @BeforeEach
    void set(KubernetesApi api, TestNamespace namespace) {
        scene = new ScheduleScene(api, namespace);
        scene.createNowhere();
        scene.look();
    }

    @AfterEach
    void end() {
        scene.close();
    }

    /** The names for some future runs are already in use. */
    @Test
    void takesExactlyOneBackupForEachFutureRun() {
        for (int hour = 6; hour <= 8; hour++) {
            scene.to(hour, 0);
            scene.look();
            scene.completes(scene.name(hour));
        }
        scene.look();
        scene.to(3, 30);
        scene.look();
        assertThat(scene.status().nextScheduleTime()).isEqualTo(scene.hour(4));
        Long missed = scene.status().missedRuns();

        for (int hour = 4; hour <= 9; hour++) {
            scene.to(hour, 0);
            assertThat(scene.lookAndDie(1)).as("killed").isTrue();
            scene.look();
            scene.completes(requireNonNull(scene.status().lastRun()).backup());
        }

        assertThat(scene.names())
                .containsExactlyInAnyOrder(
                        scene.name(6),
                        scene.name(7),
                        scene.name(8),
                        scene.name(4),
                        scene.name(5),
                        again(6),
                        again(7),
                        again(8),
                        scene.name(9));
        assertThat(scene.status().missedRuns()).isEqualTo(missed);
    }

    @Test
    void futureSuccessDoesNotHideFailure() {
        scene.to(25, 0);
        scene.look();
        scene.completes(scene.name(25));
        scene.look();
        scene.to(1, 30);
        scene.look();
        ScheduledRun success = requireNonNull(scene.status().lastSuccess());
        assertThat(success.backup()).isEqualTo(scene.name(25));
        assertThat(success.completionTime()).isEqualTo(scene.clock.instant());

        scene.to(2, 0);
        scene.look();
        scene.fails(scene.name(2));
        scene.look();

        assertThat(requireNonNull(scene.status().lastFailure()).backup()).isEqualTo(scene.name(2));
        assertThat(scene.status().lastSuccess()).isEqualTo(success);
        assertThat(Site.holds(scene.status().conditions(), Condition.READY)).isFalse();
        ScheduleFacts facts =
                ScheduleFacts.of(List.of(scene.schedule()), scene.backups()).getFirst();
        assertThat(facts.succeededLast()).contains(false);
        assertThat(facts.lastSuccess()).isEqualTo(success.completionTime());
        assertThat(facts.lastProved(Set.of())).isEqualTo(success.completionTime());
    }

    /** Alerts depend on the age of the last backup and of the last verification. */
    @Test
    void distrustsFutureCompletionTime() {
        scene.to(1, 0);
        scene.look();
        scene.to(25, 0);
        scene.completes(scene.name(1));
        scene.to(1, 30);
        scene.look();

        assertThat(requireNonNull(scene.status().lastSuccess()).completionTime())
                .isEqualTo(scene.clock.instant());
        ScheduleFacts facts =
                ScheduleFacts.of(List.of(scene.schedule()), scene.backups()).getFirst();
        assertThat(facts.lastProved(Set.of())).isEqualTo(scene.clock.instant());
        scene.to(2, 0);
        scene.look();
        assertThat(scene.names()).containsExactlyInAnyOrder(scene.name(1), scene.name(2));
    }

    /** No backup would ever be newer than the etcd. */
    @Test
    void doesNotLoopOnFutureEtcdCreationTime() {
        scene.change("{\"spec\": {\"suspend\": true}}");
        scene.look();
        scene.change(
                "{\"metadata\": {\"annotations\": {\"%s\": \"%s\"}}, \"spec\": {\"suspend\": false, \"immediate\": true}}"
                        .formatted(Beginning.ANNOTATION, scene.hour(6)));
        scene.to(1, 10);
        scene.look();
        scene.to(2, 0);
        scene.look();
        scene.completes(scene.name(2));

        scene.look();

        assertThat(scene.names()).containsExactly(scene.name(2));
    }

    private String again(int hour) {
        return Marks.name(ScheduleId.of(scene.schedule()), scene.hour(hour).plusSeconds(1));
    }
}
