package dev.rekindle.repository.retention;

/** The outcome of one planned deletion. Reasons are shown to users. */
public sealed interface PruneOutcome {

    /** Object, signature and manifest are deleted. */
    record Deleted() implements PruneOutcome {}

    /** Skipped, because this backup or one that must remain has changed since the plan. */
    record Changed(String reason) implements PruneOutcome {}

    /** The store denied the deletion because of a lock, a legal hold or missing permissions. The next run retries. */
    record Refused(String reason) implements PruneOutcome {}

    /** The store failed. The catalogue reports any remaining parts, and the next run deletes them. */
    record Failed(String reason) implements PruneOutcome {}
}
