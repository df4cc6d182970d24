package dev.rekindle.source;

import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** What a {@link Source} has selected. A build that finds damage selects again, and the methods then describe what was built. */
public interface SelectedSnapshot extends Replay {
    /** Returns the choice, or empty for the snapshot of another tool. */
    default Optional<Chosen> chosen() {
        return Optional.empty();
    }

    /** Says in one line which snapshot it is, without credentials. */
    String describe();

    /** Returns the flags that select the same snapshot again. */
    String flags() throws CommandFailedException;

    /** Returns what was skipped or is in doubt. The caller has been told already. */
    default List<String> warnings() {
        return List.of();
    }

    /** Returns the decoded bytes for a restore, which verifies them, or empty if changes have to be applied by {@link #build}. */
    default Optional<SnapshotSource> stream() throws IOException, CommandFailedException {
        return Optional.empty();
    }

    /** Returns what the {@link #stream} must match. */
    default Expectations expectations() throws CommandFailedException {
        return Expectations.NONE;
    }

    /** Verifies all of it and opens it: a plain local file where it is, and anything else as a copy without a name. */
    default SnapshotFile open(ScratchSpace scratch)
            throws IOException, CommandFailedException, RestoreException, InterruptedException {
        return scratch.build(this);
    }
}
