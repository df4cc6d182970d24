package dev.rekindle.repository.retention;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.history.History;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.snapshot.Sizes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Applies a policy to the backups of one directory. {@link DeletionBatch} then applies confirmation and the per-run limit.
 */
final class DirectoryPlan {
    private final RetentionPolicy policy;
    private final Instant now;
    private final List<CatalogueEntry> newestFirst;
    private final List<CatalogueEntry> verified;
    private final Map<ObjectKey, List<String>> keep = new HashMap<>();
    private final RuleEvaluation evaluation;
    private final RuleEvaluation evaluationWithLost;
    private final Optional<String> blockedReason;
    private final History history;

    sealed interface Verdict {
        /** The entry is not deleted. */
        record Retained(Decision decision) implements Verdict {}

        /** The entry may be deleted. */
        record Removable(String reason) implements Verdict {}
    }

    /**
     * Plans one directory.
     *
     * @param skew the reason if the clocks cannot be trusted
     */
    DirectoryPlan(
            RetentionPolicy policy,
            List<CatalogueEntry> newestFirst,
            Instant now,
            Optional<String> skew,
            List<HistoryRecord> records) {
        this.policy = policy;
        this.now = now;
        this.newestFirst = newestFirst;
        this.verified = newestFirst.stream().filter(CatalogueEntry::verified).toList();
        this.evaluation = RuleEvaluation.of(policy, verified, now);
        List<CatalogueEntry> everVerified =
                newestFirst.stream().filter(DirectoryPlan::isOrWasVerified).toList();
        this.evaluationWithLost =
                everVerified.size() == verified.size() ? evaluation : RuleEvaluation.of(policy, everVerified, now);
        this.blockedReason = skew.or(this::datedInTheFuture).or(this::newestUnverified);
        this.history = new History(
                verified.stream().flatMap(entry -> entry.observation().stream()).toList(), records);
        keepVerified();
    }

    Verdict verdict(CatalogueEntry entry) {
        if (entry.verified()) {
            List<String> reasons = keep.getOrDefault(entry.key(), List.of());
            return reasons.isEmpty()
                    ? guarded(entry, evaluation.deletionReason(entry))
                    : new Verdict.Retained(new Decision.Keep(reasons));
        }
        if (entry.isInexact()) {
            return hold(entry.explanation() + "; retention never deletes an unconfirmed or partial salvage");
        }
        return switch (entry.state()) {
            case BackupState.ManifestWithoutObject _ ->
                evaluationWithLost.reasons(entry).isEmpty()
                        ? guarded(
                                entry,
                                "left by an interrupted deletion: its object is missing, and no rule would keep it")
                        : hold(
                                "its object is missing, although this policy would have kept it: find out who deleted it; the"
                                        + " manifest is kept as evidence");
            case BackupState.OfADrill _ ->
                new Verdict.Retained(new Decision.Keep(List.of(
                        "belongs to a drill: never deleted; delete its directory manually after the drill has ended")));
            case BackupState.Foreign _ ->
                new Verdict.Retained(new Decision.Keep(List.of("not named as a backup: never deleted")));
            case BackupState.Complete _,
                    BackupState.Suspect _,
                    BackupState.ObjectWithoutManifest _,
                    BackupState.ManifestUnreadable _,
                    BackupState.ManifestOfAnother _,
                    BackupState.SignatureWithoutManifest _ ->
                hold(entry.explanation()
                        + ": never deleted by retention; rekindle verify --deep checks whether it can be restored");
        };
    }

    /** Returns the newest kept backups, which must still exist before anything is deleted. */
    List<CatalogueEntry> requiredBackups() {
        return verified.stream()
                .filter(entry -> keep.containsKey(entry.key()))
                .limit(policy.guards().minVerified())
                .toList();
    }

    /** Returns warnings about the whole directory. */
    List<String> notes() {
        var notes = new ArrayList<String>();
        blockedReason.ifPresent(notes::add);
        history.alternation()
                .ifPresent(both -> notes.add(both.explanation()
                        + ", so the last backup before each switch is kept; give each cluster its own directory. Ignore this if"
                        + " one cluster was restored and then recreated"));
        OptionalLong max = policy.limits().maxTotalSize();
        long kept = verified.stream()
                .filter(entry -> keep.containsKey(entry.key()))
                .mapToLong(CatalogueEntry::bytes)
                .sum();
        if (max.isPresent() && kept > max.getAsLong()) {
            notes.add("the rules keep " + Sizes.needed(kept) + ", more than maxTotalSize ("
                    + Sizes.available(max.getAsLong()) + "): keep fewer backups, or raise the limit");
        }
        return notes;
    }

    private Verdict guarded(CatalogueEntry entry, String reason) {
        if (blockedReason.isPresent()) {
            return hold(blockedReason.get());
        }
        Duration minAge = policy.guards().minAge();
        if (latestTime(entry).isAfter(now.minus(minAge))) {
            return new Verdict.Retained(
                    new Decision.Hold("younger than " + RuleEvaluation.formatDuration(minAge) + "; " + reason, true));
        }
        return new Verdict.Removable(reason);
    }

    private void keepVerified() {
        for (CatalogueEntry entry : verified) {
            evaluation.reasons(entry).forEach(reason -> keepBecause(entry.key(), reason));
        }
        verified.stream().findFirst().ifPresent(newest -> keepBecause(newest.key(), "the newest verified backup"));
        int minimum = policy.guards().minVerified();
        List<CatalogueEntry> others = verified.stream()
                .filter(entry -> !keep.containsKey(entry.key()))
                .toList();
        int missing = minimum - (verified.size() - others.size());
        others.stream()
                .limit(Math.max(0, missing))
                .forEach(entry ->
                        keepBecause(entry.key(), "one of the " + minimum + " verified backups that are always kept"));
        verified.stream()
                .filter(CatalogueEntry::logBase)
                .forEach(entry -> keepBecause(entry.key(), "the continuous backup builds on it"));
        history.forEachNeeded((backup, reason) -> keepBecause(new ObjectKey(backup.name()), reason));
    }

    private void keepBecause(ObjectKey key, String reason) {
        List<String> reasons = keep.computeIfAbsent(key, _ -> new ArrayList<>());
        if (!reasons.contains(reason)) {
            reasons.add(reason);
        }
    }

    /** Detects a backup dated in the future. Some clock is then wrong, so no age is reliable. */
    private Optional<String> datedInTheFuture() {
        Instant latest = now.plus(policy.guards().clockSkewLimit());
        return newestFirst.stream()
                .filter(entry -> isBackup(entry) && latestTime(entry).isAfter(latest))
                .findFirst()
                .map(entry -> "nothing is deleted: " + entry.key() + " is dated " + latestTime(entry)
                        + ", but the current time is " + now + "; correct the clocks, or delete that backup manually");
    }

    /** Detects an unverified backup that is at least as new as the newest verified one. */
    private Optional<String> newestUnverified() {
        Optional<CatalogueEntry> newest = verified.stream().findFirst();
        return newestFirst.stream()
                .filter(entry -> isBackup(entry) && !entry.verified())
                .filter(entry ->
                        newest.isEmpty() || !entry.time().isBefore(newest.get().time()))
                .findFirst()
                .map(entry -> "nothing is deleted while the newest backup is not verified: " + entry.key() + " ("
                        + entry.explanation() + ")");
    }

    /** Returns the latest of all timestamps, so that a fresh copy of an old backup counts as new. */
    private static Instant latestTime(CatalogueEntry entry) {
        return entry.parts().map(StoredObject::lastModified).reduce(entry.time(), (a, b) -> a.isAfter(b) ? a : b);
    }

    private static boolean isBackup(CatalogueEntry entry) {
        return switch (entry.state()) {
            // A name without a timestamp is from another tool, which could otherwise block retention forever.
            case BackupState.ObjectWithoutManifest _ ->
                BackupKeys.stamp(entry.key()).isPresent();
            case BackupState.Complete _,
                    BackupState.Suspect _,
                    BackupState.ManifestWithoutObject _,
                    BackupState.ManifestUnreadable _,
                    BackupState.ManifestOfAnother _ -> true;
            case BackupState.SignatureWithoutManifest _, BackupState.OfADrill _, BackupState.Foreign _ -> false;
        };
    }

    private static boolean isOrWasVerified(CatalogueEntry entry) {
        return entry.verified() || (entry.state() instanceof BackupState.ManifestWithoutObject && !entry.isInexact());
    }

    private static Verdict hold(String reason) {
        return new Verdict.Retained(new Decision.Hold(reason));
    }
}
