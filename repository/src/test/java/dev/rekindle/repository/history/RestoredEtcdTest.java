package dev.rekindle.repository.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which backup is the latest after restores. Backups are written as cluster ID and revision, oldest first. A
 * restore changes the ID and by default bumps the revision by 1000.
 */
class RestoredEtcdTest {
    private static final Instant BEGINNING = Instant.parse("2031-03-12T02:00:00Z");

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "restored once,                             a10 a20 b1020 b1030,               false",
        "restored three times,                      a10 a20 b1020 c2020 c2030 d3015,   false",
        "restored twice after an empty one began,   a10 a2 b1010 a3 c2010,             false",
        "the same with another backup of the new,   a10 a2 b1010 a3 c2010 c2020,       false",
        "an empty one has begun after a restore,    a10 b1010 a3,                      true",
        "restored to an earlier state,              a10 a20 a30 b12,                   true",
        "the same once it has caught up,            a10 a20 a30 b12 b31,               false",
        "taken back after a backup of the restored, a10 b1010 a11,                     true",
        "two clusters in one directory,             a10 b10 a20 b20,                   true",
        "two clusters of which one was restored,    a10 b10 a20 b20 c1020 b30,         true",
    })
    void reportsAmbiguityOnlyIfNewestIsDoubtful(String name, String backups, boolean inDoubt) {
        assertThat(doubt(backups, false).isPresent()).as(name).isEqualTo(inDoubt);
    }

    /** A restore raised the revisions of {@code b} far beyond those of the states that came later. */
    @ParameterizedTest
    @CsvSource({"a10 b1010 b1020 a15 a16 a3, a16", "a10 a20 b12, a20", "a10 b1010 c1005 c1008 a1, c1008"})
    void reportsLastBackupBeforeRegressionInsteadOfHighest(String backups, String before) {
        assertThat(doubt(backups, true).map(Doubt::other).map(Observation::name))
                .isEqualTo(Optional.of(before));
    }

    private static Optional<Doubt> doubt(String backups, boolean oneEtcd) {
        var taken = new ArrayList<Observation>();
        for (String backup : backups.trim().split(" +", -1)) {
            Instant began = BEGINNING.plus(Duration.ofHours(taken.size()));
            long revision = Long.parseLong(backup.substring(1));
            taken.add(new Observation(
                    backup, "", "1", backup.substring(0, 1), began, began.plusSeconds(9), revision, revision));
        }
        return new History(taken, List.of()).doubt(taken.getLast(), oneEtcd).filter(Doubt::needsChoice);
    }
}
