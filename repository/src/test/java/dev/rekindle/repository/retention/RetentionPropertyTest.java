package dev.rekindle.repository.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.retention.RetentionPlan.PlannedEntry;
import dev.rekindle.testing.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Checks invariant I7 over 100,000 seeded histories, independently of the planner's implementation. */
class RetentionPropertyTest {
    private static final List<Long> SEEDS =
            Sample.oneIn(20).of(LongStream.range(0, 100_000).boxed().toList());

    @Test
    void neverRemovesWhatInvariantI7Protects() {
        int deletions = 0;
        int candidates = 0;
        int frozen = 0;
        for (long seed : SEEDS) {
            RetentionScenario history = RetentionScenario.of(seed);
            RetentionPlan plan = history.plan();
            check(seed, history, plan);
            deletions += plan.deletions().size();
            candidates += plan.candidates().marks().size();
            frozen += plan.notes().isEmpty() ? 0 : 1;
        }

        assertThat(deletions).as("the histories have something to remove").isGreaterThan(SEEDS.size() / 4);
        assertThat(candidates).isGreaterThan(deletions);
        assertThat(frozen).as("and something that stops it").isGreaterThan(SEEDS.size() / 20);
    }

    @Test
    void isIdempotentAndOrderIndependent() {
        for (long seed : new Sample(0, 4).of(SEEDS)) {
            RetentionScenario history = RetentionScenario.of(seed);
            RetentionPlan first = history.planAll(history.entries());
            var shuffled = new ArrayList<>(history.entries());
            Collections.shuffle(shuffled, new Random(seed));

            require(history.planAll(shuffled).equals(first), seed, "another order of entries gives another plan");
            RetentionPlan second = history.planAll(remaining(first));
            require(second.deletions().isEmpty(), seed, "a second run removes more");
            require(kept(second).equals(kept(first)), seed, "a second run keeps something else");
        }
    }

    @Test
    void ignoresDirectoryWithSimilarName() {
        for (long seed : new Sample(0, 8).of(SEEDS)) {
            RetentionScenario history = RetentionScenario.of(seed);
            RetentionPlan together = history.planAll(history.entries());
            for (String directory : RetentionScenario.DIRECTORIES) {
                List<CatalogueEntry> alone = history.entries().stream()
                        .filter(entry -> entry.directory().equals(directory))
                        .toList();

                List<PlannedEntry> among = together.decisions().stream()
                        .filter(decided -> decided.entry().directory().equals(directory))
                        .toList();
                require(
                        among.equals(history.planAll(alone).decisions()),
                        seed,
                        "directory '" + directory + "' is planned otherwise alone");
            }
        }
    }

    private static void check(long seed, RetentionScenario history, RetentionPlan plan) {
        Set<ObjectKey> removed = new HashSet<>();
        for (PlannedEntry decided : plan.deletions()) {
            removed.add(decided.entry().key());
        }
        require(plan.decisions().size() == history.entries().size(), seed, "an entry has no decision");
        require(removed.size() <= history.policy().guards().maxDeletesPerRun(), seed, "more than a run may");
        for (PlannedEntry decided : plan.decisions()) {
            CatalogueEntry entry = decided.entry();
            switch (decided.decision()) {
                case Decision.Keep _, Decision.Hold _ -> {}
                case Decision.Candidate _ -> checkRemovable(seed, history, entry);
                case Decision.Delete _ -> {
                    checkRemovable(seed, history, entry);
                    require(wasCandidate(history, entry), seed, "was no candidate of the pass before: " + entry);
                }
            }
        }
        for (String directory : RetentionScenario.DIRECTORIES) {
            checkLeft(seed, history, removed, directory);
        }
    }

    private static void checkRemovable(long seed, RetentionScenario history, CatalogueEntry entry) {
        Instant ripe = history.now().minus(history.policy().guards().minAge());
        Duration limit = history.policy().guards().clockSkewLimit();
        List<CatalogueEntry> beside = history.entries().stream()
                .filter(other -> other.directory().equals(entry.directory()))
                .toList();
        Optional<CatalogueEntry> newest =
                beside.stream().filter(CatalogueEntry::verified).min(CatalogueEntry.NEWEST_FIRST);

        require(
                entry.verified() || entry.state() instanceof BackupState.ManifestWithoutObject,
                seed,
                "not of our manifest namespace: " + entry);
        require(!entry.time().isAfter(ripe), seed, "too young: " + entry);
        for (StoredObject part : entry.parts().toList()) {
            require(!part.lastModified().isAfter(ripe), seed, "too young in this store: " + entry);
        }
        require(newest.isPresent(), seed, "no verified backup would be left beside " + entry);
        require(!newest.orElseThrow().equals(entry), seed, "the newest verified backup: " + entry);
        require(
                beside.stream()
                        .filter(other -> !other.verified() && isBackup(other))
                        .allMatch(other -> other.time().isBefore(newest.get().time())),
                seed,
                "while the newest is not verified: " + entry);
        require(
                history.skew().map(skew -> skew.abs().compareTo(limit) <= 0).orElse(true),
                seed,
                "while clocks differ: " + entry);
        require(
                beside.stream()
                        .filter(RetentionPropertyTest::isBackup)
                        .noneMatch(other -> other.time().isAfter(history.now().plus(limit))),
                seed,
                "beside a backup of the future: " + entry);
        require(!isOneOfTheLast(history, beside, entry), seed, "one of the last to keep: " + entry);
    }

    private static boolean isOneOfTheLast(
            RetentionScenario history, List<CatalogueEntry> beside, CatalogueEntry entry) {
        long newer = beside.stream()
                .filter(CatalogueEntry::verified)
                .filter(other -> CatalogueEntry.NEWEST_FIRST.compare(other, entry) < 0)
                .count();
        return entry.verified() && newer < history.policy().keep().last();
    }

    private static void checkLeft(long seed, RetentionScenario history, Set<ObjectKey> removed, String directory) {
        List<CatalogueEntry> before = history.entries().stream()
                .filter(entry -> entry.directory().equals(directory) && entry.verified())
                .toList();
        long left =
                before.stream().filter(entry -> !removed.contains(entry.key())).count();
        require(
                left >= Math.min(history.policy().guards().minVerified(), before.size()),
                seed,
                "only " + left + " verified backups left in '" + directory + "'");
    }

    private static boolean wasCandidate(RetentionScenario history, CatalogueEntry entry) {
        return switch (history.passes()) {
            case DeletionConfirmation.SinglePass() -> true;
            case DeletionConfirmation.TwoPasses(Candidates previous) ->
                !previous.plannedAt().isAfter(history.now()) && previous.contains(entry);
        };
    }

    private static boolean isBackup(CatalogueEntry entry) {
        return !(entry.state() instanceof BackupState.Foreign)
                && !(entry.state() instanceof BackupState.SignatureWithoutManifest)
                && !(entry.state() instanceof BackupState.ObjectWithoutManifest
                        && BackupKeys.stamp(entry.key()).isEmpty());
    }

    private static List<CatalogueEntry> remaining(RetentionPlan plan) {
        return plan.decisions().stream()
                .filter(decided -> !(decided.decision() instanceof Decision.Delete))
                .map(PlannedEntry::entry)
                .toList();
    }

    private static List<CatalogueEntry> kept(RetentionPlan plan) {
        return plan.decisions().stream()
                .filter(decided -> decided.decision() instanceof Decision.Keep)
                .map(PlannedEntry::entry)
                .toList();
    }

    private static void require(boolean holds, long seed, String violation) {
        if (!holds) {
            throw new AssertionError("seed " + seed + ": " + violation);
        }
    }
}
