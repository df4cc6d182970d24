package dev.rekindle.controller.restore.preflight;

import dev.rekindle.api.restore.RevisionBump;
import dev.rekindle.api.restore.RevisionBump.Mode;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.restore.source.EtcdState;
import java.util.Optional;

/** An amount that a person has chosen, and by which clients see the revision go back all the same, as where it was enough for the restore before. */
final class RevisionWarning {
    private RevisionWarning() {}

    /**
     * Warns if a fixed bump is too small, so that clients would see the revision decrease. This happens when the amount
     * of an earlier restore is reused.
     */
    static Optional<String> of(RevisionBump wanted, ChosenSnapshot chosen) {
        long begins = EtcdState.revisionOf(chosen.snapshot()) + chosen.bump();
        return wanted.mode() != Mode.FIXED
                        || chosen.snapshot().revision() == 0
                        || begins > chosen.lastSeenRevision().orElse(0)
                ? Optional.empty()
                : Optional.of("with a bump of " + chosen.bump() + ", the revision starts at " + begins
                        + ", but clients may have seen "
                        + chosen.lastSeenRevision().getAsLong()
                        + "; set revisionBump.mode: Auto, or restart every client that watches");
    }
}
