package dev.rekindle.backup.retention;

/** How many passes must select a backup before it is deleted. */
public sealed interface Passes {

    /**
     * Two consecutive passes. One wrong pass (a stale listing, a concurrent run, a typo in the policy) then deletes
     * nothing.
     */
    record Second(Candidates previous) implements Passes {}

    /** One pass, because the user has confirmed the plan. */
    record Only() implements Passes {}
}
