package dev.rekindle.repository.retention;

/** How many passes must select a backup before it is deleted. */
public sealed interface DeletionConfirmation {

    /**
     * Two consecutive passes. One wrong pass (a stale listing, a concurrent run, a typo in the policy) then deletes
     * nothing.
     */
    record TwoPasses(Candidates previous) implements DeletionConfirmation {}

    /** One pass, because the user has confirmed the plan. */
    record SinglePass() implements DeletionConfirmation {}
}
