package dev.rekindle.repository.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A cluster's revision decreases only if its data was reset or restored. */
class HistoryTest {
    private static final Instant NIGHT = Instant.parse("2031-03-12T02:00:00Z");

    @Test
    void detectsLowerRevisionInNewestBackup() {
        assertThat(doubt(List.of(
                        taken("c", 7200, "cafe", 3), taken("b", 3600, "cafe", 900), taken("a", 0, "cafe", 100))))
                .hasValueSatisfying(setback -> assertThat(setback.explanation())
                        .contains("c is at revision 3", "b, which is older, is at 900"));
    }

    @Test
    void ignoresNormalProgress() {
        assertThat(doubt(List.of(taken("b", 3600, "cafe", 900), taken("a", 0, "cafe", 900))))
                .as("nothing was written")
                .isEmpty();
        assertThat(doubt(List.of(taken("b", 5, "cafe", 900), taken("a", 0, "cafe", 901))))
                .as("two at once")
                .isEmpty();
        assertThat(doubt(List.of(taken("b", 3600, "beef", 1_000_000_900), taken("a", 0, "cafe", 900))))
                .as("a restored cluster has another id, and goes on higher")
                .isEmpty();
    }

    @Test
    void detectsRegressionAcrossClusters() {
        assertThat(doubt(List.of(taken("empty", 3600, "cafe", 3), taken("restored", 0, "beef", 1_000_000_900))))
                .as("a new one after the loss of a restored one")
                .isPresent();
    }

    @Test
    void doubtsAnEmptiedEtcdUntilItIsAccepted() {
        List<Observation> backups =
                List.of(taken("c", 7200, "cafe", 950), taken("b", 3600, "cafe", 3), taken("a", 0, "cafe", 900));

        assertThat(doubt(backups).map(Doubt::other)).contains(backups.getLast());
        assertThat(doubt(backups, HistoryRecord.accepted(backups.get(1)))).isEmpty();
    }

    private static Optional<Doubt> doubt(List<Observation> newestFirst, HistoryRecord... records) {
        return new History(newestFirst, List.of(records))
                .doubt(newestFirst.getFirst(), false)
                .filter(Doubt::needsChoice);
    }

    /** Each takes nine seconds. */
    private static Observation taken(String name, int second, String cluster, long revision) {
        return new Observation(
                name, "", "1", cluster, NIGHT.plusSeconds(second), NIGHT.plusSeconds(second + 9), revision, revision);
    }
}
