package dev.rekindle.repository.retention;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.ManifestReader;
import dev.rekindle.repository.catalogue.ManifestReader.Reading;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.retention.PruneReport.Pruned;
import dev.rekindle.repository.retention.RetentionPlan.PlannedEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Executes the deletions of a plan, oldest first. The plan may be stale, so each backup, its manifest and the backups
 * that must remain are checked again first. Anything that changed is skipped. Deletes specify a version, so they cannot
 * hit a newer object.
 *
 * <p>The order is object, files, signature, manifest. A crash then leaves a manifest without an object, which no restore can
 * use and the next prune deletes. The reverse order would leave an object that looks foreign.
 */
public final class Prune {
    private final ObjectStore store;
    private final ManifestReader manifests;
    private final Consumer<Pruned> listener;

    /**
     * Creates a pruner for a store.
     *
     * @param listener receives each outcome as soon as it is known
     */
    public Prune(ObjectStore store, Consumer<Pruned> listener) {
        this.store = store;
        this.manifests = new ManifestReader(store, Optional.empty());
        this.listener = listener;
    }

    /**
     * Executes the plan. A failed deletion does not stop the others.
     *
     * @throws ObjectStoreException only {@code INTERRUPTED}; completed deletions are not undone
     */
    public PruneReport run(RetentionPlan plan) throws ObjectStoreException {
        var pruned = new ArrayList<Pruned>();
        var doubts = new HashMap<String, Optional<String>>();
        for (PlannedEntry decided : plan.deletions()) {
            var result = new Pruned(decided.entry(), outcome(decided.entry(), plan, doubts));
            pruned.add(result);
            listener.accept(result);
        }
        return new PruneReport(pruned);
    }

    private PruneOutcome outcome(CatalogueEntry entry, RetentionPlan plan, Map<String, Optional<String>> doubts)
            throws ObjectStoreException {
        try {
            String directory = entry.directory();
            if (!doubts.containsKey(directory)) {
                doubts.put(directory, missing(plan.requiredBackups().getOrDefault(directory, List.of())));
            }
            Optional<String> doubt = Objects.requireNonNull(doubts.get(directory));
            Optional<String> change = doubt.isPresent() ? doubt : change(entry);
            if (change.isPresent()) {
                return new PruneOutcome.Changed(change.get());
            }
            delete(entry);
            return new PruneOutcome.Deleted();
        } catch (ObjectStoreException e) {
            return switch (e.kind()) {
                case INTERRUPTED -> throw e;
                case DENIED, UNSUPPORTED -> new PruneOutcome.Refused(String.valueOf(e.getMessage()));
                case CHANGED -> new PruneOutcome.Changed(String.valueOf(e.getMessage()));
                case ALREADY_EXISTS, NOT_FOUND, INVALID_RANGE, NO_SPACE, UNAVAILABLE, OUTCOME_UNKNOWN ->
                    new PruneOutcome.Failed(String.valueOf(e.getMessage()));
            };
        } catch (IOException e) {
            return new PruneOutcome.Failed(String.valueOf(e.getMessage()));
        }
    }

    /** Deletes all parts of one backup, whatever else remains. */
    public void delete(CatalogueEntry entry) throws ObjectStoreException {
        for (StoredObject part : removalOrder(entry)) {
            deletePart(part);
        }
    }

    private static List<StoredObject> removalOrder(CatalogueEntry entry) {
        return Stream.of(entry.object(), entry.files(), entry.signature(), entry.manifest())
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns why deletions in a directory must stop, if a backup that must remain is missing or changed. */
    private Optional<String> missing(List<CatalogueEntry> mainstays) throws IOException {
        if (mainstays.isEmpty()) {
            return Optional.of("no verified backup would remain in its directory");
        }
        for (CatalogueEntry mainstay : mainstays) {
            for (StoredObject part : mainstay.parts().toList()) {
                if (!store.stands(part)) {
                    return Optional.of(part.key() + ", which must be kept, has changed since the plan; plan again");
                }
            }
        }
        return Optional.empty();
    }

    /** Returns how the entry has changed since the plan, if at all. */
    private Optional<String> change(CatalogueEntry entry) throws IOException {
        for (StoredObject part : entry.parts().toList()) {
            if (!store.stands(part)) {
                return Optional.of(part.key() + " has changed since the plan; plan again");
            }
        }
        Optional<StoredObject> manifest = entry.manifest();
        Optional<Manifest> expected = entry.state().readManifest();
        if (manifest.isEmpty() || expected.isEmpty()) {
            return Optional.of(entry.key() + " has no manifest that identifies it as a backup");
        }
        boolean same = manifests.read(manifest.get(), Optional.empty()) instanceof Reading.Parsed found
                && found.manifest().equals(expected.get());
        if (!same) {
            return Optional.of(manifest.get().key() + " has different content than at planning; plan again");
        }
        return entry.state() instanceof BackupState.ManifestWithoutObject
                ? reappeared(manifest.get().key())
                : Optional.empty();
    }

    private Optional<String> reappeared(ObjectKey manifest) throws ObjectStoreException {
        for (ObjectKey object : BackupKeys.objectsOf(manifest)) {
            if (store.head(object).isPresent()) {
                return Optional.of(object + " has reappeared; plan again");
            }
        }
        return Optional.empty();
    }

    /** Treats a missing object as deleted: another run was faster, or a retry followed a lost response. */
    private void deletePart(StoredObject object) throws ObjectStoreException {
        try {
            store.delete(object.key(), object.version());
        } catch (ObjectStoreException e) {
            if (e.kind() != Kind.NOT_FOUND) {
                throw e;
            }
        }
    }
}
