package dev.rekindle.cli.snapshot;

import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.source.FileSource;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.localize.source.SnapshotStream;
import dev.rekindle.source.BuiltSnapshot;
import dev.rekindle.source.Replay;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Builds a snapshot only when the restore has accepted its target and has work to do. It builds in the staging directory, which
 * is on the data's disk, and which the restore deletes, after a kill in its next run.
 */
final class ReplaySource implements SnapshotSource {
    private final Replay replay;
    private final Path file;
    private final OptionalLong bump;
    private Optional<BuiltSnapshot> built = Optional.empty();

    ReplaySource(Replay replay, Path staging, OptionalLong bump) {
        this.replay = replay;
        this.file = staging.resolve("replayed.db");
        this.bump = bump;
    }

    Optional<BuiltSnapshot> built() {
        return built;
    }

    @Override
    public SnapshotStream open() throws RestoreException, IOException, InterruptedException {
        try {
            BuiltSnapshot snapshot = replay.build(file);
            if (bump.isPresent() && bump.getAsLong() < snapshot.minBump()) {
                throw new UsageException("--bump-revision " + bump.getAsLong() + " does not lead past revision "
                        + snapshot.result().highestRevision() + ", which clients may have seen; use "
                        + (snapshot.minBump() + 1_000_000_000) + " on every member");
            }
            built = Optional.of(snapshot);
            return new FileSource(file).open();
        } catch (CommandFailedException e) {
            throw new IOException(e);
        } finally {
            // An open file stays readable.
            Files.deleteIfExists(file);
        }
    }

    @Override
    public String describe() {
        return "the backup and its changes";
    }
}
