package dev.rekindle.repository.retention;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.repository.retention.RetentionPlan.PlannedEntry;
import dev.rekindle.repository.retention.RetentionPolicy.Guards;
import dev.rekindle.snapshot.Sizes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Selects the backups that give way to a new one. Ordinary plans decide what may go, so their guards apply. */
final class RoomPlan {
    private RoomPlan() {}

    /**
     * Implements {@link RetentionPlan#forRoom}.
     *
     * @param planner marks what a policy would delete as candidates
     */
    static RetentionPlan of(
            RetentionPolicy policy,
            Function<RetentionPolicy, RetentionPlan> planner,
            long missingBytes,
            Set<ObjectKey> needed) {
        RetentionPlan usual = planner.apply(policy);
        RetentionPlan basis = usual;
        List<PlannedEntry> available = deletable(usual, usual, needed);
        if (bytes(available) < missingBytes && policy.makesRoom()) {
            RetentionPlan least = planner.apply(onlyGuards(policy.guards()));
            List<PlannedEntry> all = deletable(usual, least, needed);
            if (bytes(all) >= missingBytes) {
                basis = least;
                available = all;
            }
        }
        var deletions = new HashMap<PlannedEntry, PlannedEntry>();
        long left = missingBytes;
        for (PlannedEntry each : available) {
            if (left <= 0 || deletions.size() == policy.guards().maxDeletesPerRun()) {
                break;
            }
            String why = each.decision() instanceof Decision.Candidate(String reason)
                    ? reason
                    : "makesRoom overrides: " + each.decision().explanation();
            deletions.put(
                    each,
                    new PlannedEntry(each.entry(), new Decision.Delete("the next backup needs its room; " + why)));
            left -= each.entry().bytes();
        }
        var notes = new ArrayList<>(usual.notes());
        if (bytes(available) < missingBytes) {
            notes.add("the next backup lacks " + Sizes.needed(left)
                    + (policy.makesRoom()
                            ? ", and deleting older backups would not free that; add space"
                            : "; add space, keep fewer backups, or set retention.makesRoom"));
        }
        return new RetentionPlan(
                usual.plannedAt(),
                usual.decisions().stream()
                        .map(each -> deletions.getOrDefault(each, each))
                        .toList(),
                usual.candidates(),
                basis.requiredBackups(),
                notes);
    }

    private static RetentionPolicy onlyGuards(Guards guards) {
        return RetentionPolicy.EVERYTHING
                .with(RetentionPolicy.Keep.last(guards.minVerified()))
                .with(new Guards(
                        guards.minVerified(), Duration.ZERO, guards.clockSkewLimit(), guards.maxDeletesPerRun()));
    }

    /** Returns the usual decisions of what {@code basis} would delete, least wanted first. */
    private static List<PlannedEntry> deletable(RetentionPlan usual, RetentionPlan basis, Set<ObjectKey> needed) {
        return usual.decisions().reversed().stream()
                .filter(each -> each.entry().verified() && basis.candidates().contains(each.entry()))
                .filter(each -> !needed.contains(each.entry().key()))
                .sorted(Comparator.comparingInt(each -> switch (each.decision()) {
                    case Decision.Candidate _, Decision.Delete _ -> 0;
                    case Decision.Hold _ -> 1;
                    case Decision.Keep _ -> 2;
                }))
                .toList();
    }

    private static long bytes(List<PlannedEntry> entries) {
        return entries.stream().mapToLong(each -> each.entry().bytes()).sum();
    }
}
