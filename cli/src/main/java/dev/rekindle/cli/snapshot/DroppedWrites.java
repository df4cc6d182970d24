package dev.rekindle.cli.snapshot;

import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.request.Target;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.salvage.NewerWrites;
import dev.rekindle.source.SelectedSnapshot;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.util.Optional;

/** Tells of the old member's writes that a restore lacks. It never fails. */
interface DroppedWrites {
    DroppedWrites UNKNOWN = _ -> Optional.empty();

    /** Returns a clause such as {@code holds up to 3 newer writes}. */
    Optional<String> in(Target target);

    static DroppedWrites of(Manifest backup) {
        return target -> NewerWrites.describe(target, backup, backup.snapshot().bootRevision());
    }

    static DroppedWrites of(RestoreFlags.SnapshotSupplier selection) {
        return target -> {
            if (NewerWrites.clusterOf(target).isEmpty()) {
                return Optional.empty();
            }
            try {
                SelectedSnapshot selected = selection.get();
                return selected.chosen()
                        .flatMap(chosen -> NewerWrites.describe(target, chosen.manifest(), chosen.revision()));
            } catch (IOException | CommandFailedException | RestoreException _) {
                return Optional.empty(); // the restore reports that, if it gets so far
            }
        };
    }
}
