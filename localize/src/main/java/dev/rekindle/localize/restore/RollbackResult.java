package dev.rekindle.localize.restore;

import java.nio.file.Path;
import java.util.Optional;

/** The result of a successful rollback. */
public sealed interface RollbackResult {
    /**
     * The old data is back in place.
     *
     * @param aside where the restored data is kept now
     */
    record MovedBack(Path aside) implements RollbackResult {}

    /**
     * There was nothing to move: the restore did not change this member, or was already rolled back.
     *
     * @param aside where an earlier rollback moved the restored data
     */
    record Unchanged(Optional<Path> aside) implements RollbackResult {}
}
