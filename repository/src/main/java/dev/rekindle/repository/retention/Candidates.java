package dev.rekindle.repository.retention;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import java.time.Instant;
import java.util.Set;

/**
 * The backups that one retention pass marked for deletion by the next. They are identified by manifest, because an
 * interrupted deletion leaves only that.
 */
public record Candidates(Instant plannedAt, Set<ManifestVersion> marks) {

    /** There was no previous pass. */
    public static final Candidates NONE = new Candidates(Instant.EPOCH, Set.of());

    /** One version of a manifest. Another version at the same key is a different backup. */
    public record ManifestVersion(ObjectKey manifest, ObjectVersion version) {}

    public Candidates {
        marks = Set.copyOf(marks);
    }

    /** Returns whether the pass marked this backup. */
    public boolean contains(CatalogueEntry entry) {
        return entry.manifest()
                .map(manifest -> marks.contains(new ManifestVersion(manifest.key(), manifest.version())))
                .orElse(false);
    }
}
