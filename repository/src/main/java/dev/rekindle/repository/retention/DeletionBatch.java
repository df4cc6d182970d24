package dev.rekindle.repository.retention;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.retention.Candidates.ManifestVersion;
import dev.rekindle.repository.retention.DirectoryPlan.Verdict;
import dev.rekindle.repository.retention.RetentionPlan.EvaluatedEntry;
import dev.rekindle.repository.retention.RetentionPolicy.Guards;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Selects the deletions of this run: backups that the previous pass also marked, oldest first, up to the limit.
 *
 * @param selected deleted in this run
 * @param deferred deferred because of the limit
 * @param candidates marked for the next pass
 */
record DeletionBatch(Set<ObjectKey> selected, Set<ObjectKey> deferred, int maxPerRun, Candidates candidates) {

    static DeletionBatch of(List<EvaluatedEntry> newestFirst, Instant now, DeletionConfirmation passes, Guards guards) {
        List<CatalogueEntry> removable = newestFirst.reversed().stream()
                .filter(judged -> judged.verdict() instanceof Verdict.Removable)
                .map(EvaluatedEntry::entry)
                .toList();
        List<CatalogueEntry> due = switch (passes) {
            case DeletionConfirmation.SinglePass() -> removable;
            case DeletionConfirmation.TwoPasses(Candidates previous) ->
                previous.plannedAt().isAfter(now)
                        ? List.of() // the clock was set back, so that pass's ages are unreliable
                        : removable.stream().filter(previous::contains).toList();
        };
        int max = guards.maxDeletesPerRun();
        Set<ManifestVersion> marks = removable.stream()
                .map(CatalogueEntry::manifest)
                .flatMap(Optional::stream)
                .map(manifest -> new ManifestVersion(manifest.key(), manifest.version()))
                .collect(Collectors.toSet());
        return new DeletionBatch(
                due.stream().limit(max).map(CatalogueEntry::key).collect(Collectors.toSet()),
                due.stream().skip(max).map(CatalogueEntry::key).collect(Collectors.toSet()),
                max,
                new Candidates(now, marks));
    }

    Decision decision(EvaluatedEntry judged) {
        ObjectKey key = judged.entry().key();
        return switch (judged.verdict()) {
            case Verdict.Retained(Decision decision) -> decision;
            case Verdict.Removable(String reason) when selected.contains(key) -> new Decision.Delete(reason);
            case Verdict.Removable(String reason)
            when deferred.contains(key) ->
                new Decision.Hold("a run deletes at most " + maxPerRun + ", oldest first; " + reason);
            case Verdict.Removable(String reason) -> new Decision.Candidate(reason);
        };
    }
}
