package dev.rekindle.repository.retention;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.SuspectMark;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Plans retention for backups whose objects were rewritten after their manifests, as when a directory is copied to
 * another disk. Verifies their digests, but only for backups to delete and those that the deletions depend on.
 */
public final class CopiedBackups {
    private CopiedBackups() {}

    /**
     * Replans until all deletions depend only on verified objects.
     *
     * @throws IOException if the store fails
     */
    public static RetentionPlan plan(
            ObjectStore store,
            Collection<CatalogueEntry> entries,
            Function<List<CatalogueEntry>, RetentionPlan> planner)
            throws IOException {
        Map<ObjectKey, CatalogueEntry> read = new HashMap<>();
        while (true) {
            RetentionPlan plan = planner.apply(entries.stream()
                    .map(entry -> Objects.requireNonNullElse(read.get(entry.key()), entry))
                    .toList());
            List<CatalogueEntry> unknown = reliedOn(plan)
                    .filter(entry -> entry.rewritten() && !read.containsKey(entry.key()))
                    .distinct()
                    .toList();
            if (unknown.isEmpty()) {
                return plan;
            }
            for (CatalogueEntry entry : unknown) {
                read.put(
                        entry.key(),
                        matchesManifest(store, entry)
                                ? entry
                                : entry.suspect("its SHA-256 does not match its manifest"));
            }
        }
    }

    private static Stream<CatalogueEntry> reliedOn(RetentionPlan plan) {
        List<CatalogueEntry> going =
                plan.deletions().stream().map(RetentionPlan.PlannedEntry::entry).toList();
        return going.stream()
                .flatMap(entry -> Stream.concat(
                        Stream.of(entry), plan.requiredBackups().getOrDefault(entry.directory(), List.of()).stream()));
    }

    private static boolean matchesManifest(ObjectStore store, CatalogueEntry entry) throws IOException {
        StoredObject object = entry.object().orElseThrow();
        return entry.state() instanceof BackupState.Complete(var manifest)
                && manifest.object().sha256().equals(SuspectMark.sha256(store, object.key(), object.version()));
    }
}
