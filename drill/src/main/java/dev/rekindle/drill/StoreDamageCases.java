package dev.rekindle.drill;

import dev.rekindle.backup.BackupResult;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Creates damaged backups in subdirectories of the drill's store directory. They model broken uploads, bad copies,
 * tampering and store failures. The original backup is unchanged.
 */
final class StoreDamageCases implements AutoCloseable {
    private static final String MANIFEST = "the manifest";

    private final DrillDirectory drillDirectory;
    private final Originals originals;
    private final WorkingCopy copy;
    private final DamageOffsets offsets;
    private int created;

    /**
     * The valid backups from which damaged ones are derived.
     *
     * @param snapshot {@code backup} as a file
     * @param earlier an earlier backup of the same cluster
     * @param earlierSnapshot {@code earlier} as a file
     */
    record Originals(BackupResult backup, Path snapshot, BackupResult earlier, Path earlierSnapshot) {}

    /** @param dir for a copy of the snapshot; must exist */
    StoreDamageCases(DrillDirectory drillDirectory, Originals originals, Path dir) throws IOException {
        this.drillDirectory = drillDirectory;
        this.originals = originals;
        this.offsets = DamageOffsets.of(originals.snapshot());
        this.copy = WorkingCopy.of(originals.snapshot(), dir.resolve("damaged.db"));
    }

    List<DamagedSnapshot.Factory> all() {
        return List.of(
                this::withoutManifest,
                this::withoutObject,
                this::halfAManifest,
                this::manifestOfAnother,
                this::swapped,
                this::errorPage,
                this::truncated,
                this::bitFlip,
                this::forgedValue,
                this::exchanged);
    }

    private DamagedSnapshot withoutManifest() throws IOException {
        Damaged at = next();
        drillDirectory.put(at.object(), originals.snapshot());
        return damage("a valid object without a manifest", "no manifest", at);
    }

    private DamagedSnapshot withoutObject() throws IOException {
        Damaged at = next();
        drillDirectory.put(at.manifest(), originalManifest());
        return new DamagedSnapshot(
                "a manifest whose object is missing",
                MANIFEST,
                () -> drillDirectory.find(at.object().value()),
                DamagedSnapshot.ExpectedFailure.INVALID_OR_MISSING);
    }

    private DamagedSnapshot halfAManifest() throws IOException {
        Damaged at = next();
        byte[] whole = originalManifest();
        drillDirectory.put(at.object(), originals.snapshot());
        drillDirectory.put(at.manifest(), Arrays.copyOf(whole, whole.length / 2));
        return damage("a truncated manifest", "half a manifest", at);
    }

    private DamagedSnapshot manifestOfAnother() throws IOException {
        Damaged at = next();
        drillDirectory.put(at.object(), originals.snapshot());
        drillDirectory.put(at.manifest(), ManifestJson.write(originals.earlier().manifest()));
        return damage("the manifest of another backup", "another manifest", at);
    }

    private DamagedSnapshot swapped() throws IOException {
        return withOriginalManifest("a different valid snapshot", originals.earlierSnapshot());
    }

    private DamagedSnapshot errorPage() throws IOException {
        Damaged at = next();
        String page =
                "<?xml version=\"1.0\"?><Error><Code>AccessDenied</Code><Message>Access Denied</Message></Error>\n";
        drillDirectory.put(at.object(), page.getBytes(StandardCharsets.UTF_8));
        drillDirectory.put(at.manifest(), originalManifest());
        return damage("a store's error page instead of the object", MANIFEST, at);
    }

    private DamagedSnapshot truncated() throws IOException {
        fresh().truncateBy(offsets.pageSize());
        return withOriginalManifest("the object's last page cut off", copy.path());
    }

    private DamagedSnapshot bitFlip() throws IOException {
        fresh().flipBit(copy.size() / 2);
        return withOriginalManifest("one bit of the object flipped, its size unchanged", copy.path());
    }

    private DamagedSnapshot forgedValue() throws IOException {
        forge();
        return withOriginalManifest("one bit of a value changed, digest recomputed", copy.path());
    }

    /** Replaces the object after the restore has received its ticket. */
    private DamagedSnapshot exchanged() throws IOException {
        Damaged at = next();
        StoredObject valid = drillDirectory.put(at.object(), originals.snapshot());
        drillDirectory.put(at.manifest(), originalManifest());
        forge();
        return new DamagedSnapshot(
                "the object replaced after the lookup",
                MANIFEST + " and a ticket",
                () -> {
                    RestoreInput found = drillDirectory.find(at.object().value());
                    drillDirectory.store().delete(valid.key(), valid.version());
                    drillDirectory.put(at.object(), copy.path());
                    return found;
                },
                DamagedSnapshot.ExpectedFailure.INVALID_OR_MISSING);
    }

    /** The keys of one damaged backup. */
    private record Damaged(ObjectKey object, ObjectKey manifest) {}

    /** Deletes the previous damaged backup first, so that an interrupted drill has little to clean up. */
    private Damaged next() throws IOException {
        clear();
        created++;
        ObjectPrefix directory = directory();
        BackupKeys names = BackupKeys.ofObject(originals.backup().object().key());
        return new Damaged(
                directory.key(names.object().name()),
                directory.key(names.manifest().name()));
    }

    private DamagedSnapshot withOriginalManifest(String name, Path bytes) throws IOException {
        Damaged at = next();
        drillDirectory.put(at.object(), bytes);
        drillDirectory.put(at.manifest(), originalManifest());
        return damage(name, MANIFEST, at);
    }

    private DamagedSnapshot damage(String name, String checkedAgainst, Damaged at) {
        return new DamagedSnapshot(
                name,
                checkedAgainst,
                () -> drillDirectory.find(at.object().value()),
                DamagedSnapshot.ExpectedFailure.INVALID);
    }

    private byte[] originalManifest() {
        Manifest manifest = originals.backup().manifest();
        return ManifestJson.write(manifest);
    }

    private void forge() throws IOException {
        fresh().flipBit(offsets.valueOffset());
        copy.rehash();
    }

    private WorkingCopy fresh() throws IOException {
        copy.reset();
        return copy;
    }

    private ObjectPrefix directory() {
        return new ObjectPrefix(
                drillDirectory.prefix().key("damaged-" + created).value() + "/");
    }

    private void clear() throws IOException {
        drillDirectory.store().remove(directory());
    }

    /** Deletes the last damaged backup. */
    @Override
    public void close() throws IOException {
        try (copy) {
            clear();
        }
    }
}
