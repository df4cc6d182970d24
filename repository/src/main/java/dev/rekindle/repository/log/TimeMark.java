package dev.rekindle.repository.log;

import java.time.Instant;

/**
 * A linearizable read, which ties a revision to the recorder's clock. Everything committed before {@code sent} is at or below
 * the revision, and nothing committed after {@code answered} is.
 *
 * @param changes the writes and deletions since the previous mark's revision
 * @param deletions how many of them are deletions
 */
public record TimeMark(Instant sent, Instant answered, long revision, long changes, long deletions) {}
