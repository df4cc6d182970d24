package dev.rekindle.repository.log;

import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.snapshot.HashKv;
import java.time.Instant;
import java.util.List;

/**
 * What it takes to build the snapshot of a {@link RestorePoint}.
 *
 * @param base the newest backup of the timeline up to the revision
 * @param time every write that was committed before it is at or below the revision
 * @param segments from the one with the base's revision to the end of the unbroken log, which may be far beyond the revision
 * @param chain those of the segments that lead up to the revision
 * @param laterBackups the hashes of the timeline's backups after the base, in order; they serve as checkpoints
 * @param highestRevision of any timeline or backup; a revision bump must exceed it
 */
public record ReplayPlan(
        CatalogueEntry base,
        String timeline,
        long revision,
        Instant time,
        SegmentSpan segments,
        SegmentSpan chain,
        List<HashKv> laterBackups,
        long highestRevision) {

    public ReplayPlan {

        laterBackups = List.copyOf(laterBackups);
    }

    /** Returns the manifest of the base. */
    public Manifest manifest() {
        return base.state().readManifest().orElseThrow();
    }
}
