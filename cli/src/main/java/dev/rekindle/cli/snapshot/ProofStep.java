package dev.rekindle.cli.snapshot;

/**
 * A check that a snapshot passed.
 *
 * @param name a stable name for scripts
 * @param proved a human-readable description
 */
record ProofStep(String name, String proved) {}
