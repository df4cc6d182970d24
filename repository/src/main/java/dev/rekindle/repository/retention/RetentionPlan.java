package dev.rekindle.repository.retention;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.retention.DirectoryPlan.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The retention decision for every catalogue entry. A plan is a pure function of its inputs, regardless of their order.
 * Planning again after a prune deletes nothing that was kept.
 *
 * <p>Regardless of the policy, a plan never deletes:
 *
 * <ul>
 *   <li>the newest verified backup of a directory, or the last one before a revision regression;
 *   <li>anything younger than {@code minAge} by any of its timestamps, except {@link #forRoom} with {@code makesRoom};
 *   <li>anything without a readable, matching manifest;
 *   <li>anything while the directory's newest backup is unverified, or while clocks differ;
 *   <li>the last backup before each switch, if two clusters alternate;
 *   <li>so many that fewer than {@code minVerified} remain, or more than {@code maxDeletesPerRun}.
 * </ul>
 *
 * @param decisions newest first
 * @param candidates all deletable backups, for the next pass
 * @param requiredBackups the newest verified backups of each directory, which must exist before any deletion
 * @param notes warnings for the user, such as why nothing is deleted
 */
public record RetentionPlan(
        Instant plannedAt,
        List<PlannedEntry> decisions,
        Candidates candidates,
        Map<String, List<CatalogueEntry>> requiredBackups,
        List<String> notes) {

    /** An entry and its decision. */
    public record PlannedEntry(CatalogueEntry entry, Decision decision) {}

    public RetentionPlan {
        decisions = List.copyOf(decisions);
        requiredBackups = Map.copyOf(requiredBackups);
        notes = List.copyOf(notes);
    }

    /**
     * Creates a plan.
     *
     * @param entries from one catalogue; a schedule passes only its own backups
     * @param storeClockSkew how far the store's clock is ahead, from {@code StoreProbe}; empty if unknown
     * @param passes whether the previous pass must have marked a backup
     */
    public static RetentionPlan of(
            RetentionPolicy policy,
            Collection<CatalogueEntry> entries,
            Instant now,
            Optional<Duration> storeClockSkew,
            DeletionConfirmation passes,
            List<HistoryRecord> records) {
        Optional<String> skew = skew(policy, storeClockSkew);
        List<CatalogueEntry> newestFirst =
                entries.stream().sorted(CatalogueEntry.NEWEST_FIRST).toList();
        var directories = new TreeMap<String, DirectoryPlan>();
        newestFirst.stream()
                .collect(Collectors.groupingBy(CatalogueEntry::directory))
                .forEach(
                        (name, inside) -> directories.put(name, new DirectoryPlan(policy, inside, now, skew, records)));
        List<EvaluatedEntry> judged = newestFirst.stream()
                .map(entry -> new EvaluatedEntry(
                        entry,
                        Objects.requireNonNull(directories.get(entry.directory()))
                                .verdict(entry)))
                .toList();
        var removals = DeletionBatch.of(judged, now, passes, policy.guards());
        var requiredBackups = new HashMap<String, List<CatalogueEntry>>();
        var notes = new LinkedHashSet<String>();
        directories.forEach((name, plan) -> {
            requiredBackups.put(name, plan.requiredBackups());
            notes.addAll(plan.notes());
        });
        return new RetentionPlan(
                now,
                judged.stream()
                        .map(each -> new PlannedEntry(each.entry(), removals.decision(each)))
                        .toList(),
                removals.candidates(),
                requiredBackups,
                List.copyOf(notes));
    }

    /**
     * Plans to free {@code missingBytes} in one pass, oldest backup first, and deletes no more than that takes. Backups
     * that the policy would delete go first. With {@code makesRoom}, those that only {@code minAge} holds follow, and
     * then the kept ones, but only if that frees enough. A note says if it does not.
     *
     * @param needed backups that must stay, and so free nothing
     */
    public static RetentionPlan forRoom(
            RetentionPolicy policy,
            Collection<CatalogueEntry> entries,
            Instant now,
            long missingBytes,
            Optional<Duration> storeClockSkew,
            List<HistoryRecord> records,
            Set<ObjectKey> needed) {
        var markOnly = new DeletionConfirmation.TwoPasses(Candidates.NONE);
        return RoomPlan.of(
                policy, rules -> of(rules, entries, now, storeClockSkew, markOnly, records), missingBytes, needed);
    }

    /** Returns the deletions of this run, oldest first. */
    public List<PlannedEntry> deletions() {
        return decisions.reversed().stream()
                .filter(decided -> decided.decision() instanceof Decision.Delete)
                .toList();
    }

    /** An entry and the verdict of its directory's plan. */
    record EvaluatedEntry(CatalogueEntry entry, Verdict verdict) {}

    private static Optional<String> skew(RetentionPolicy policy, Optional<Duration> storeClockSkew) {
        Duration limit = policy.guards().clockSkewLimit();
        return storeClockSkew
                .filter(skew -> skew.abs().compareTo(limit) > 0)
                .map(skew -> "nothing is deleted: the clocks of the store and of this machine differ by "
                        + skew.abs().toSeconds() + " s, more than " + limit.toSeconds() + " s; synchronize them");
    }
}
