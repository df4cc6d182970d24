package dev.rekindle.repository.select;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.repository.history.History;
import dev.rekindle.repository.history.Observation;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SkippedBackupsTest {
    private static final Instant SECOND = Instant.parse("2026-12-01T10:00:05Z");

    @Test
    void warnsOfABackupWhoseNameHasTheSameSecond() throws RefusalException {
        Instant taken = SECOND.plusMillis(300);
        var backup = new Observation("a.db", "", "1", "1", taken, taken, 5, 5);
        var inventory = new Inventory(
                "store",
                new History(List.of(backup), List.of()),
                List.of(Candidate.ofBackup(backup)),
                List.of(
                        new Inventory.Unusable("b.db", SECOND, "it is not signed", false),
                        new Inventory.Unusable("earlier.db", SECOND.plusMillis(100), "it is not complete", false),
                        new Inventory.Unusable("older.db", SECOND.minusSeconds(1), "it is not signed", false)),
                List.of());

        assertThat(Selection.select(inventory, Selector.LATEST, Set.of()).warnings())
                .singleElement()
                .asString()
                .startsWith("skipped b.db");
    }
}
