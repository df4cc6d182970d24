package dev.rekindle.repository.retention;

import dev.rekindle.repository.catalogue.CatalogueEntry;
import java.util.List;

/** The outcomes of a prune, oldest backup first. */
public record PruneReport(List<Pruned> pruned) {

    /** One planned deletion and its outcome. */
    public record Pruned(CatalogueEntry entry, PruneOutcome outcome) {}

    public PruneReport {
        pruned = List.copyOf(pruned);
    }

    /** Returns the total size of the deleted backups. */
    public long freedBytes() {
        return pruned.stream()
                .filter(each -> each.outcome() instanceof PruneOutcome.Deleted)
                .mapToLong(each -> each.entry().bytes())
                .sum();
    }

    /** Returns whether all planned deletions succeeded. */
    public boolean complete() {
        return pruned.stream().allMatch(each -> each.outcome() instanceof PruneOutcome.Deleted);
    }
}
