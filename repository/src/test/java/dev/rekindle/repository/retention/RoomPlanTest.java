package dev.rekindle.repository.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.retention.RetentionPolicy.Guards;
import dev.rekindle.repository.retention.RetentionPolicy.Keep;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RoomPlanTest {
    private static final Instant NOW = Instant.parse("2026-11-26T12:00:00Z");

    /** Named by their age in hours. */
    private static final List<CatalogueEntry> BACKUPS =
            IntStream.of(1, 2, 3, 25, 26, 27).mapToObj(age -> backup(age, 1)).toList();

    private static final long SIZE = BACKUPS.getFirst().bytes();

    /** Keeps 1 and 25, and holds 2 and 3 for their age. */
    private static final RetentionPolicy DAILY =
            RetentionPolicy.EVERYTHING.with(new Keep(0, 0, 2, 0, 0, ZoneOffset.UTC));

    private static final RetentionPolicy YIELDING = DAILY.makesRoom(true);

    @Test
    void deletesOnlyWhatIsMissingAndNotKept() {
        assertThat(deleted(DAILY, 0)).isEmpty();
        assertThat(deleted(DAILY, SIZE)).containsExactly(27);
        assertThat(deleted(DAILY, SIZE + 1)).containsExactly(27, 26);
        assertThat(deleted(DAILY, 3 * SIZE)).containsExactly(27, 26);
        assertThat(deleted(RetentionPolicy.EVERYTHING, 1)).isEmpty();
    }

    @Test
    void keptBackupsGiveWayLastAndOnlyIfThatFreesEnough() {
        assertThat(deleted(YIELDING, 3 * SIZE)).containsExactly(27, 26, 3);
        assertThat(deleted(YIELDING, 5 * SIZE)).containsExactly(27, 26, 25, 3, 2);
        assertThat(deleted(YIELDING, 5 * SIZE + 1)).containsExactly(27, 26);
    }

    @Test
    void keepsMinVerified() {
        RetentionPolicy three = YIELDING.with(new Guards(3, Duration.ofDays(9), Duration.ZERO, 25));

        assertThat(deleted(three, 3 * SIZE)).containsExactly(27, 26, 25);
        assertThat(deleted(three, 4 * SIZE)).isEmpty();
    }

    @Test
    void keepsLastBackupBeforeRegression() {
        var restored = List.of(backup(1, 2), backup(2, 1), backup(3, 900));

        assertThat(ages(RetentionPlan.forRoom(YIELDING, restored, NOW, 1, Optional.empty(), List.of(), Set.of())))
                .containsExactly(2);
    }

    @Test
    void respectsGuardsInRandomHistories() {
        for (long seed = 0; seed < 2_000; seed++) {
            RetentionScenario history = RetentionScenario.of(seed);
            RetentionPlan usual = history.plan();
            for (boolean makesRoom : List.of(false, true)) {
                RetentionPlan plan = RetentionPlan.forRoom(
                        history.policy().makesRoom(makesRoom),
                        history.entries(),
                        history.now(),
                        seed % 5 * SIZE,
                        history.skew(),
                        List.of(),
                        Set.of());
                for (var deletion : plan.deletions()) {
                    CatalogueEntry entry = deletion.entry();
                    assertThat(entry.verified()
                                    && (makesRoom || usual.candidates().contains(entry)))
                            .as("seed %d", seed)
                            .isTrue();
                    assertThat(plan.requiredBackups().get(entry.directory()))
                            .as("seed %d", seed)
                            .hasSize(history.policy().guards().minVerified())
                            .doesNotContain(entry);
                }
            }
        }
    }

    private static CatalogueEntry backup(int age, long revision) {
        return Entries.completeAt(revision, "b" + age, NOW.minus(Duration.ofHours(age)));
    }

    private static List<Integer> deleted(RetentionPolicy policy, long missing) {
        return ages(RetentionPlan.forRoom(policy, BACKUPS, NOW, missing, Optional.empty(), List.of(), Set.of()));
    }

    private static List<Integer> ages(RetentionPlan plan) {
        return plan.deletions().stream()
                .map(each -> (int) Duration.between(each.entry().time(), NOW).toHours())
                .toList();
    }
}
