package dev.rekindle.repository.retention;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.retention.RetentionPolicy.Limits;
import dev.rekindle.snapshot.Sizes;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Applies a policy's rules and limits, without its guards. */
final class RuleEvaluation {
    private final RetentionPolicy policy;
    private final List<CatalogueEntry> newestFirst;
    private final Instant now;
    private final Map<ObjectKey, List<String>> kept;
    private final Map<ObjectKey, String> deletionReasons = new HashMap<>();

    private RuleEvaluation(RetentionPolicy policy, List<CatalogueEntry> newestFirst, Instant now) {
        this.policy = policy;
        this.newestFirst = newestFirst;
        this.now = now;
        this.kept = KeepRules.reasons(policy.keep(), newestFirst);
    }

    static RuleEvaluation of(RetentionPolicy policy, List<CatalogueEntry> newestFirst, Instant now) {
        var wanted = new RuleEvaluation(policy, newestFirst, now);
        if (policy.removesNothing()) {
            newestFirst.forEach(entry -> wanted.kept.put(entry.key(), List.of("the policy keeps everything")));
        } else if (policy.limits().isEmpty()) {
            newestFirst.forEach(entry -> wanted.reject(entry, "no rule keeps it"));
        } else {
            wanted.applyLimits();
        }
        return wanted;
    }

    /** Returns the reasons to keep the entry, if any. */
    List<String> reasons(CatalogueEntry entry) {
        return kept.getOrDefault(entry.key(), List.of());
    }

    /** Returns the reason to delete the entry. */
    String deletionReason(CatalogueEntry entry) {
        return deletionReasons.getOrDefault(entry.key(), "");
    }

    /** Applies the age and size limits, oldest backup first. */
    private void applyLimits() {
        Limits limits = policy.limits();
        long total = newestFirst.stream().mapToLong(RuleEvaluation::bytes).sum();
        for (CatalogueEntry entry : newestFirst.reversed()) {
            if (kept.containsKey(entry.key())) {
                continue;
            }
            if (limits.maxAge().isPresent()
                    && entry.time().isBefore(now.minus(limits.maxAge().get()))) {
                reject(entry, "older than " + formatDuration(limits.maxAge().get()) + ", and no rule keeps it");
                total -= bytes(entry);
            } else if (limits.maxTotalSize().isPresent()
                    && total > limits.maxTotalSize().getAsLong()) {
                reject(
                        entry,
                        "there are " + Sizes.needed(total) + " of backups, more than "
                                + Sizes.available(limits.maxTotalSize().getAsLong()) + ", and no rule keeps this one");
                total -= bytes(entry);
            } else {
                kept.put(entry.key(), List.of("within the limits"));
            }
        }
    }

    private void reject(CatalogueEntry entry, String reason) {
        if (!kept.containsKey(entry.key())) {
            deletionReasons.put(entry.key(), reason);
        }
    }

    /** Counts a missing object at the size in its manifest. */
    private static long bytes(CatalogueEntry entry) {
        return entry.state() instanceof BackupState.ManifestWithoutObject(var manifest)
                ? entry.bytes() + manifest.object().size()
                : entry.bytes();
    }

    /** Formats a duration: {@code 30 days}, {@code 24 h}, {@code 90 s}. */
    static String formatDuration(Duration duration) {
        long hours = duration.toHours();
        if (!duration.equals(Duration.ofHours(hours)) || hours == 0) {
            return duration.toSeconds() + " s";
        }
        return hours >= 48 && hours % 24 == 0 ? hours / 24 + " days" : hours + " h";
    }
}
