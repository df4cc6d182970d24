package dev.rekindle.repository.catalogue;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.ManifestReader.Reading;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.Manifest.Difference;
import dev.rekindle.repository.manifest.SignatureCheck;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Matches manifests to objects. A manifest first claims the object that it references, if their names correspond. The
 * rest are paired by name and reported as mismatches. An object has at most one manifest.
 */
final class ManifestMatcher {
    private final NavigableMap<ObjectKey, StoredObject> found;
    private final Map<ObjectKey, StoredObject> signatures;
    private final Map<ObjectKey, Reading> readings;
    private final Set<ObjectKey> matched = new HashSet<>();
    private final List<CatalogueEntry> entries = new ArrayList<>();

    /** {@code signatures} and {@code readings} are indexed by manifest key. */
    ManifestMatcher(
            NavigableMap<ObjectKey, StoredObject> found,
            Map<ObjectKey, StoredObject> signatures,
            Map<ObjectKey, Reading> readings) {
        this.found = found;
        this.signatures = signatures;
        this.readings = readings;
    }

    List<CatalogueEntry> entries() {
        var named = new LinkedHashMap<ObjectKey, ObjectKey>();
        List<ObjectKey> manifests = found.keySet().stream()
                .filter(readings::containsKey)
                .filter(key -> !BackupKeys.isOfADrill(key))
                .toList();
        for (ObjectKey manifest : manifests) {
            referencedBy(manifest).filter(matched::add).ifPresent(object -> named.put(manifest, object));
        }
        for (ObjectKey manifest : manifests) {
            ObjectKey own = named.get(manifest);
            Optional<ObjectKey> object = own != null ? Optional.of(own) : unmatchedFor(manifest);
            object.ifPresent(matched::add);
            add(manifest, object);
        }
        found.values().stream()
                .filter(object -> !matched.contains(object.key()))
                .forEach(this::addUnmatched);
        return entries;
    }

    /** Returns the adjacent object that the manifest references. */
    private Optional<ObjectKey> referencedBy(ObjectKey manifest) {
        return reading(manifest) instanceof Reading.Parsed parsed
                ? candidatesFor(manifest)
                        .filter(key -> isSame(parsed.manifest(), key))
                        .findFirst()
                : Optional.empty();
    }

    private Optional<ObjectKey> unmatchedFor(ObjectKey manifest) {
        return candidatesFor(manifest).filter(key -> !matched.contains(key)).findFirst();
    }

    private Stream<ObjectKey> candidatesFor(ObjectKey manifest) {
        return BackupKeys.objectsOf(manifest).stream()
                .filter(found::containsKey)
                .filter(key -> !BackupKeys.isManifest(key) && !BackupKeys.isSignature(key));
    }

    /**
     * Returns whether a manifest references this key. The store may be opened at another depth than when it was
     * written, so one key only has to be a path suffix of the other.
     */
    private static boolean isSame(Manifest manifest, ObjectKey key) {
        String named = "/" + manifest.object().key();
        String here = "/" + key.value();
        return named.endsWith(here) || here.endsWith(named);
    }

    private void add(ObjectKey key, Optional<ObjectKey> objectKey) {
        StoredObject manifest = stored(key);
        Optional<StoredObject> object = objectKey.map(this::stored);
        Optional<StoredObject> signature = Optional.ofNullable(signatures.get(key));
        matched.add(key);
        signature.map(StoredObject::key).ifPresent(matched::add);
        StoredObject first = object.orElse(manifest);
        switch (reading(key)) {
            case Reading.Unreadable(String reason, Optional<ObjectStoreException> failure) ->
                entries.add(new CatalogueEntry(
                        object,
                        Optional.of(manifest),
                        signature,
                        new BackupState.ManifestUnreadable(reason, failure),
                        new SignatureCheck.NotChecked(),
                        nameOrStoreTime(first)));
            case Reading.Untrusted(SignatureCheck.BadSignature bad) ->
                entries.add(new CatalogueEntry(
                        object,
                        Optional.of(manifest),
                        signature,
                        new BackupState.ManifestUnreadable(bad.reason(), Optional.empty()),
                        bad,
                        nameOrStoreTime(first)));
            case Reading.Parsed parsed -> {
                BackupState state = state(key, parsed.manifest(), object);
                Instant time = state instanceof BackupState.ManifestOfAnother
                        ? nameOrStoreTime(first)
                        : parsed.manifest().time().started();
                Optional<StoredObject> files =
                        BackupKeys.filesOf(key, parsed.manifest()).map(found::get);
                files.map(StoredObject::key).ifPresent(matched::add);
                entries.add(new CatalogueEntry(
                        object, Optional.of(manifest), signature, state, parsed.signature(), time, files, false));
            }
        }
    }

    private BackupState state(ObjectKey manifest, Manifest content, Optional<StoredObject> object) {
        var differences = new ArrayList<Difference>();
        if (object.isEmpty()) {
            Optional<ObjectKey> own = BackupKeys.objectsOf(manifest).stream()
                    .filter(key -> isSame(content, key))
                    .findFirst();
            if (own.isPresent() && !found.containsKey(own.get())) {
                return new BackupState.ManifestWithoutObject(content);
            }
            String other = own.isPresent() ? "an object with a manifest of its own" : "no object with that name";
            differences.add(new Difference("object.key", content.object().key(), other));
            return new BackupState.ManifestOfAnother(content, differences);
        }
        if (!isSame(content, object.get().key())) {
            differences.add(new Difference(
                    "object.key", content.object().key(), object.get().key().value()));
        }
        if (content.object().size() != object.get().size()) {
            differences.add(new Difference(
                    "object.size",
                    String.valueOf(content.object().size()),
                    String.valueOf(object.get().size())));
        }
        return differences.isEmpty()
                ? new BackupState.Complete(content)
                : new BackupState.ManifestOfAnother(content, differences);
    }

    private void addUnmatched(StoredObject object) {
        Optional<StoredObject> itself = Optional.of(object);
        if (BackupKeys.isOfADrill(object.key())) {
            addUnmatched(itself, Optional.empty(), new BackupState.OfADrill(), nameOrStoreTime(object));
        } else if (BackupKeys.isSignature(object.key())) {
            addUnmatched(Optional.empty(), itself, new BackupState.SignatureWithoutManifest(), nameOrStoreTime(object));
        } else if (BackupKeys.isSnapshot(object.key())) {
            addUnmatched(itself, Optional.empty(), new BackupState.ObjectWithoutManifest(), nameOrStoreTime(object));
        } else {
            addUnmatched(itself, Optional.empty(), new BackupState.Foreign(), nameOrStoreTime(object));
        }
    }

    private void addUnmatched(
            Optional<StoredObject> object, Optional<StoredObject> signature, BackupState state, Instant time) {
        entries.add(
                new CatalogueEntry(object, Optional.empty(), signature, state, new SignatureCheck.NotChecked(), time));
    }

    private static Instant nameOrStoreTime(StoredObject object) {
        return BackupKeys.stamp(object.key()).orElse(object.lastModified());
    }

    private Reading reading(ObjectKey manifest) {
        return Objects.requireNonNull(readings.get(manifest), "manifest was not read");
    }

    private StoredObject stored(ObjectKey key) {
        return Objects.requireNonNull(found.get(key), "key was not listed");
    }
}
