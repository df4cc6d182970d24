package dev.rekindle.repository.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.retention.RetentionPolicy.Guards;
import dev.rekindle.repository.retention.RetentionPolicy.Keep;
import dev.rekindle.repository.retention.RetentionPolicy.Limits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which backups the guards keep after restores, in addition to the last one. Backups are written as cluster ID
 * and revision, oldest first. Restores created {@code b} and {@code c}, and a rolled-back one created {@code f}.
 */
class RetentionOfRestoredEtcdTest {
    private static final Instant NOW = Instant.parse("2026-11-26T12:00:00Z");
    private static final RetentionPolicy LAST = new RetentionPolicy(
            Keep.last(1), Limits.NONE, new Guards(1, Duration.ofHours(24), Duration.ofMinutes(5), 25));
    private static final List<HistoryRecord> KNOWN =
            List.of(restored("b"), restored("c"), HistoryRecord.undone(NOW, "f"));

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "restored twice,                          a10 a20 b1020 b1030 c2030 c2040,  c2040,              false",
        "restored to an earlier state,            a10 a20 a30 b12 b13,              a30 b13,            false",
        "the same once it has caught up,          a10 a20 a30 b12 b31,              b31,                false",
        "an empty one began after a restore,      a10 a20 b1020 b1030 a2 a3,        b1030 a3,           false",
        "an empty one began after an older state,  a10 b1020 c1005 c1008 a1 a2,     b1020 c1008 a2,     false",
        "twice an empty one and a restore,        a20 a2 b1020 a3 c2020 c2021,      c2021,              false",
        "rolled back after a backup was taken,    a10 a20 f1020 a21 a22,            a22,                false",
        "two clusters in one directory,           a10 d10 a20 d20 a30,              a10 d10 a20 d20 a30, true",
    })
    void followsRulesIfRestoresAreKnown(String name, String backups, String stays, boolean noted) {
        RetentionPlan plan = plan(backups, KNOWN);

        assertThat(left(plan)).as(name).isEqualTo(stays);
        assertThat(plan.notes().toString().contains("alternate")).as(name).isEqualTo(noted);
    }

    /** Without the resources, the backups could be from two clusters, so more are kept. */
    @ParameterizedTest
    @CsvSource({"a20 a2 b1020 a3 c2020 c2021, a20 a2 b1020 a3 c2021", "a10 a20 f1020 a21 a22, a20 f1020 a22"})
    void keepsMoreIfRestoresAreUnknown(String backups, String stays) {
        assertThat(left(plan(backups, List.of()))).isEqualTo(stays);
    }

    private static RetentionPlan plan(String backups, List<HistoryRecord> restored) {
        var entries = new ArrayList<CatalogueEntry>();
        for (String backup : backups.split(" ", -1)) {
            entries.add(Entries.completeOf(
                    backup.substring(0, 1),
                    Long.parseLong(backup.substring(1)),
                    "ns/main/" + backup,
                    NOW.minus(Duration.ofDays(20 - entries.size()))));
        }
        return RetentionPlan.of(LAST, entries, NOW, Optional.empty(), new DeletionConfirmation.SinglePass(), restored);
    }

    private static String left(RetentionPlan plan) {
        List<RetentionPlan.PlannedEntry> oldestFirst = plan.decisions().reversed();
        return oldestFirst.stream()
                .filter(decided -> decided.decision() instanceof Decision.Keep)
                .map(decided -> decided.entry().key().value().replaceAll("ns/main/|\\.db", ""))
                .collect(Collectors.joining(" "));
    }

    private static HistoryRecord restored(String clusterId) {
        return new HistoryRecord(HistoryRecord.Kind.RESTORED, NOW, clusterId, 0, true, Optional.empty());
    }
}
