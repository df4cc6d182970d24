package dev.rekindle.controller.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Condition;
import dev.rekindle.api.Reason;
import dev.rekindle.controller.events.EventRecorder.ConditionChange;
import dev.rekindle.controller.events.EventRecorder.EventRateLimiter;
import dev.rekindle.controller.status.Conditions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConditionChangeTest {
    private static final Instant NOW = Instant.parse("2026-11-27T03:00:00Z");

    @Test
    void reportsChangedReason() {
        assertThat(ConditionChange.of(of(Reason.RUNNING, "runs"), of(Reason.COMPLETED, "stored")))
                .contains(new ConditionChange(ConditionChange.Kind.NORMAL, "Completed", "stored"));
        assertThat(ConditionChange.of(List.of(), of(Reason.RUNNING, "runs")))
                .contains(new ConditionChange(ConditionChange.Kind.NORMAL, "Running", "runs"));
    }

    @Test
    void ignoresUnchangedReason() {
        assertThat(ConditionChange.of(of(Reason.RUNNING, "runs"), of(Reason.RUNNING, "runs on")))
                .isEmpty();
    }

    @Test
    void ignoresQueueing() {
        assertThat(ConditionChange.of(List.of(), of(Reason.QUEUED, "2 come first")))
                .isEmpty();
    }

    @Test
    void reportsProblemsAsWarnings() {
        assertThat(ConditionChange.of(List.of(), of(Reason.RETRYING, "again"))
                        .orElseThrow()
                        .kind())
                .isEqualTo(ConditionChange.Kind.WARNING);
        assertThat(ConditionChange.of(List.of(), of(Reason.STORE_FULL, "full"))
                        .orElseThrow()
                        .kind())
                .isEqualTo(ConditionChange.Kind.WARNING);
        assertThat(ConditionChange.of(List.of(), of(Reason.STORE_DENIED, "denied"))
                        .orElseThrow()
                        .kind())
                .isEqualTo(ConditionChange.Kind.WARNING);
        assertThat(ConditionChange.of(List.of(), of(Reason.SUSPENDED, "nothing"))
                        .orElseThrow()
                        .kind())
                .isEqualTo(ConditionChange.Kind.NORMAL);
    }

    @Test
    void limitsToTenPerHourAndReservesLastForOutcome() {
        var budget = new EventRateLimiter();

        long flaps = IntStream.range(0, 50)
                .filter(_ -> budget.tryAcquire("one", of(Reason.RETRYING, "again"), NOW))
                .count();
        boolean end = budget.tryAcquire("one", of(Reason.COMPLETED, "stored"), NOW);
        boolean more = budget.tryAcquire("one", of(Reason.COMPLETED, "stored"), NOW);

        assertThat(flaps).isEqualTo(9);
        assertThat(end).isTrue();
        assertThat(more).isFalse();
        assertThat(budget.tryAcquire("other", of(Reason.RETRYING, "again"), NOW))
                .isTrue();
        assertThat(budget.tryAcquire("one", of(Reason.RETRYING, "again"), NOW.plus(Duration.ofHours(2))))
                .isTrue();
    }

    private static List<Condition> of(Reason reason, String message) {
        return new Conditions(List.of(), 1, NOW).forReason(reason, message);
    }
}
