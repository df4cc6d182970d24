package dev.rekindle.repository.log;

import java.time.Instant;
import java.util.Optional;

/** The moment of a change log to restore. */
public sealed interface RestorePoint {

    /** The state at a time, without any write that was committed later. */
    record AtTime(Instant time) implements RestorePoint {}

    /** A revision. The timeline is needed only if several have it, as after a restore. */
    record AtRevision(long revision, Optional<String> timeline) implements RestorePoint {}

    /** The last recorded change. */
    record AtEnd() implements RestorePoint {}
}
