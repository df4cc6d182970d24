package dev.rekindle.repository.retention;

import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.SignatureCheck;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/** Builds catalogue entries without a store, which a plan does not need. */
final class Entries {
    /** The size of each object. */
    static final long OBJECT_BYTES = 1000;

    /** A manifest of cluster 1 at revision 1. */
    static final Manifest MANIFEST = manifestOf("1", 1, Instant.EPOCH);

    /** A manifest at revision 2. */
    static final Manifest LATER_MANIFEST = manifestOf("1", 2, Instant.EPOCH);

    private static final SignatureCheck NOT_CHECKED = new SignatureCheck.NotChecked();

    private static final ObjectVersion VERSION = new ObjectVersion("v1");

    /** Checking a key costs more than planning for it, and a million entries share a few names. */
    private static final Map<String, ObjectKey> KEYS = new ConcurrentHashMap<>();

    private Entries() {}

    private static Manifest manifestOf(String cluster, long revision, Instant time) {
        return manifestOf(cluster, "1", revision, time);
    }

    private static Manifest manifestOf(String cluster, String member, long revision, Instant time) {
        return new Manifest(
                Manifest.FORMAT,
                new Manifest.StoredBytes("x.db", "1", OBJECT_BYTES, "0".repeat(64), Optional.empty()),
                new Manifest.Content(
                        revision,
                        revision,
                        OptionalLong.empty(),
                        OptionalLong.empty(),
                        Optional.empty(),
                        "0",
                        0,
                        OptionalLong.empty(),
                        4096,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        false,
                        0),
                new Manifest.Source(cluster, member, "m", "e", "3.6.0", 1, "agreed", List.of()),
                Manifest.Subject.NONE,
                new Manifest.Times(time, time, 0),
                new Manifest.Tool("rekindle", "test"));
    }

    /** A verified backup. */
    static CatalogueEntry complete(String name, Instant time) {
        return completeAt(1, name, time);
    }

    /** A verified backup of a cluster with that id. */
    static CatalogueEntry completeOf(String cluster, String name, Instant time) {
        return entry(name, new BackupState.Complete(manifestOf(cluster, 1, time)), time, time);
    }

    /** A verified backup of that cluster at that revision. */
    static CatalogueEntry completeOf(String cluster, long revision, String name, Instant time) {
        return entry(name, new BackupState.Complete(manifestOf(cluster, revision, time)), time, time);
    }

    /** A verified backup at that revision. */
    static CatalogueEntry completeAt(long revision, String name, Instant time) {
        return entry(name, new BackupState.Complete(manifestOf("1", revision, time)), time, time);
    }

    /** A verified backup from that member at that revision. */
    static CatalogueEntry ofMember(String member, long revision, String name, Instant time) {
        return entry(name, new BackupState.Complete(manifestOf("1", member, revision, time)), time, time);
    }

    /** An entry with the parts that its state implies. */
    static CatalogueEntry entry(String name, BackupState state, Instant time, Instant stored) {
        return switch (state) {
            case BackupState.ObjectWithoutManifest _, BackupState.OfADrill _, BackupState.Foreign _ ->
                new CatalogueEntry(object(name, stored), Optional.empty(), Optional.empty(), state, NOT_CHECKED, time);
            case BackupState.ManifestWithoutObject _ ->
                new CatalogueEntry(
                        Optional.empty(), manifest(name, stored), Optional.empty(), state, NOT_CHECKED, time);
            case BackupState.SignatureWithoutManifest _ ->
                new CatalogueEntry(Optional.empty(), Optional.empty(), object(name, stored), state, NOT_CHECKED, time);
            case BackupState.Complete _,
                    BackupState.Suspect _,
                    BackupState.ManifestUnreadable _,
                    BackupState.ManifestOfAnother _ ->
                new CatalogueEntry(
                        object(name, stored), manifest(name, stored), Optional.empty(), state, NOT_CHECKED, time);
        };
    }

    /** What a crash between the two deletes of a removal leaves. */
    static CatalogueEntry withoutItsObject(CatalogueEntry complete) {
        return new CatalogueEntry(
                Optional.empty(),
                complete.manifest(),
                complete.signature(),
                new BackupState.ManifestWithoutObject(MANIFEST),
                complete.signatureCheck(),
                complete.time());
    }

    private static Optional<StoredObject> object(String name, Instant stored) {
        return Optional.of(stored(name + ".db", OBJECT_BYTES, stored));
    }

    private static Optional<StoredObject> manifest(String name, Instant stored) {
        return Optional.of(stored(name + ".manifest.json", 10, stored));
    }

    private static StoredObject stored(String key, long size, Instant modified) {
        return new StoredObject(
                KEYS.computeIfAbsent(key, ObjectKey::new), VERSION, size, Optional.empty(), Metadata.NONE, modified);
    }
}
