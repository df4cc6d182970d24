package dev.rekindle.controller.restore.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.RevisionBump;
import dev.rekindle.api.restore.RevisionBump.Mode;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The same backup is restored a second time with the same bump. */
class RevisionWarningTest {
    private static final RevisionBump AMOUNT = new RevisionBump(Mode.FIXED, 1000L);

    @Test
    void warnsIfFixedBumpIsTooSmall() {
        assertThat(SnapshotChecks.revisionWarning(AMOUNT, chosen(90, 90))).isEmpty();
        assertThat(SnapshotChecks.revisionWarning(AMOUNT, chosen(90, 1095)))
                .hasValueSatisfying(
                        warning -> assertThat(warning).contains("starts at 1090", "may have seen 1095", "mode: Auto"));
    }

    @Test
    void doesNotWarnForUnknownRevisionOrAutoBump() {
        assertThat(SnapshotChecks.revisionWarning(AMOUNT, chosen(0, 1095))).isEmpty();
        assertThat(SnapshotChecks.revisionWarning(new RevisionBump(Mode.AUTO, null), chosen(90, 1095)))
                .isEmpty();
    }

    private static ChosenSnapshot chosen(long revision, long seen) {
        String digest = "0".repeat(64);
        return new ChosenSnapshot(
                new StoredObjectReport("offsite", "etcd/a.db", null, 1024, digest, null, null, null, false),
                new SnapshotReport(
                        1024, digest, revision, null, null, null, 1L, null, null, null, null, null, List.of()),
                Optional.empty(),
                Optional.empty(),
                1000,
                OptionalLong.of(seen),
                Optional.empty(),
                OptionalLong.empty(),
                List.of(),
                Optional.empty());
    }
}
