package dev.rekindle.controller.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Condition;
import dev.rekindle.api.Reason;
import dev.rekindle.controller.events.Events.Budget;
import dev.rekindle.controller.events.Events.Happening;
import dev.rekindle.controller.status.Conditions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HappeningTest {
    private static final Instant NOW = Instant.parse("2026-11-27T03:00:00Z");

    @Test
    void reportsChangedReason() {
        assertThat(Happening.of(of(Reason.RUNNING, "runs"), of(Reason.COMPLETED, "stored")))
                .contains(new Happening(Happening.Kind.NORMAL, "Completed", "stored"));
        assertThat(Happening.of(List.of(), of(Reason.RUNNING, "runs")))
                .contains(new Happening(Happening.Kind.NORMAL, "Running", "runs"));
    }

    @Test
    void ignoresUnchangedReason() {
        assertThat(Happening.of(of(Reason.RUNNING, "runs"), of(Reason.RUNNING, "runs on")))
                .isEmpty();
    }

    @Test
    void ignoresQueueing() {
        assertThat(Happening.of(List.of(), of(Reason.QUEUED, "2 come first"))).isEmpty();
    }

    @Test
    void reportsProblemsAsWarnings() {
        assertThat(Happening.of(List.of(), of(Reason.RETRYING, "again"))
                        .orElseThrow()
                        .kind())
                .isEqualTo(Happening.Kind.WARNING);
        assertThat(Happening.of(List.of(), of(Reason.STORE_FULL, "full"))
                        .orElseThrow()
                        .kind())
                .isEqualTo(Happening.Kind.WARNING);
        assertThat(Happening.of(List.of(), of(Reason.STORE_DENIED, "denied"))
                        .orElseThrow()
                        .kind())
                .isEqualTo(Happening.Kind.WARNING);
        assertThat(Happening.of(List.of(), of(Reason.SUSPENDED, "nothing"))
                        .orElseThrow()
                        .kind())
                .isEqualTo(Happening.Kind.NORMAL);
    }

    @Test
    void limitsToTenPerHourAndReservesLastForOutcome() {
        var budget = new Budget();

        long flaps = IntStream.range(0, 50)
                .filter(_ -> budget.allows("one", of(Reason.RETRYING, "again"), NOW))
                .count();
        boolean end = budget.allows("one", of(Reason.COMPLETED, "stored"), NOW);
        boolean more = budget.allows("one", of(Reason.COMPLETED, "stored"), NOW);

        assertThat(flaps).isEqualTo(9);
        assertThat(end).isTrue();
        assertThat(more).isFalse();
        assertThat(budget.allows("other", of(Reason.RETRYING, "again"), NOW)).isTrue();
        assertThat(budget.allows("one", of(Reason.RETRYING, "again"), NOW.plus(Duration.ofHours(2))))
                .isTrue();
    }

    private static List<Condition> of(Reason reason, String message) {
        return new Conditions(List.of(), 1, NOW).by(reason, message);
    }
}
