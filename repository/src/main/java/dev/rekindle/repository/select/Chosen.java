package dev.rekindle.repository.select;

import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.log.ReplayPlan;
import dev.rekindle.repository.manifest.Manifest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A backup to restore, and the changes to apply to it.
 *
 * @param replay empty if the backup is the state itself, which can happen for a point too
 * @param highestRevision that clients may have seen; a revision bump must exceed it
 * @param warnings what was skipped or is in doubt; the user must see each
 * @param newerChanges describes a log that goes beyond a full backup; the program adds how to restore it
 */
public record Chosen(
        CatalogueEntry backup,
        Optional<ReplayPlan> replay,
        long highestRevision,
        List<String> warnings,
        Optional<String> newerChanges) {
    public Manifest manifest() {
        return backup.state().readManifest().orElseThrow();
    }

    /** Returns the revision at which the restored etcd starts, before a bump. */
    public long revision() {
        return replay.map(ReplayPlan::revision).orElse(manifest().snapshot().bootRevision());
    }

    /** Returns the time after which writes are missing. */
    public Instant time() {
        return replay.map(ReplayPlan::time).orElse(backup.time());
    }
}
