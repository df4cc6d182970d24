package dev.rekindle.controller.backup;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.backup.BackupKeys;
import dev.rekindle.backup.BackupRequest;
import dev.rekindle.backup.catalogue.BackupState;
import dev.rekindle.backup.catalogue.CatalogueEntry;
import dev.rekindle.backup.catalogue.CatalogueReader;
import dev.rekindle.backup.catalogue.ManifestReader;
import dev.rekindle.backup.catalogue.ManifestReader.Reading;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What a backup has in the store. Ours is a manifest that carries the backup's uid; of what has no manifest, an object whose metadata carries it. A
 * store that keeps no metadata (a volume) is believed by the time: an object at our key that was written after our first attempt had been recorded.
 *
 * @param uid of the EtcdBackup
 * @param since when the first attempt was recorded
 * @param part of what the backup has stored; the other is left alone
 */
record Remains(OpenDestination destination, String uid, Instant since, Part part) {
    /** In the metadata of a copy: the destination that it was read from. */
    static final String COPY_OF = "rekindle-copy-of";

    /** A store tells times in whole seconds at worst, and its clock may be behind ours a little. */
    private static final Duration IMPRECISION = Duration.ofSeconds(2);

    /** What of a backup lies in a store. */
    enum Part {
        /** What was written first. */
        ORIGINAL,
        /** What was copied from there. Two destinations may lead to the same place, and there the original must not pass for its copy. */
        COPY
    }

    /** What stands at a key. */
    sealed interface Found {
        /** Nothing, or nothing any more. */
        record Nothing() implements Found {}

        /** Our backup, whole. */
        record Whole(Proof proof) implements Found {}

        /** Of ours: an object without its manifest, a manifest without its object, or a signature without both. */
        record Unfinished(StoredObject object) implements Found {}

        /** Somebody else's. */
        record Foreign(String what) implements Found {}
    }

    static Remains ofOriginal(OpenDestination destination, EtcdBackup backup) {
        return new Remains(
                destination,
                backup.getMetadata().getUid(),
                Objects.requireNonNull(backup.getStatus().startTime(), "an attempt has begun"),
                Part.ORIGINAL);
    }

    /** What the attempts of this copy have in its store. */
    static Remains ofCopy(OpenDestination to, EtcdBackup backup) {
        // Before the first attempt, whichever this is: only what is complete is copied.
        Instant since = Objects.requireNonNull(backup.getStatus().completionTime(), "it is not complete");
        return new Remains(to, Discovered.writer(backup), since, Part.COPY);
    }

    /** A controller that was taken for dead may have published after we had looked. */
    Proof taken(ObjectStoreException failure, ObjectKey key) throws IOException, ProblemException {
        if (failure.kind() != ObjectStoreException.Kind.ALREADY_EXISTS) {
            throw failure;
        }
        return switch (look(key)) {
            case Found.Whole(Proof proof) -> proof;
            case Found.Nothing(), Found.Unfinished _ ->
                throw new ProblemException(
                        Reason.INTERRUPTED, "another attempt wrote to the same key at the same time", failure);
            case Found.Foreign _ -> throw failure;
        };
    }

    /** What was just stored at a key, as the store tells it. */
    Proof readBack(ObjectKey key) throws IOException, ProblemException {
        return switch (look(key)) {
            case Found.Whole(Proof proof) -> proof;
            case Found.Nothing(), Found.Unfinished _ ->
                throw new ProblemException(
                        Reason.STORE_UNAVAILABLE,
                        key
                                + " was stored and is not there any more, or its manifest is not; look at who deletes objects");
            case Found.Foreign(String what) ->
                throw new ProblemException(Reason.OBJECT_CHANGED, key + " is not there as it was stored: " + what);
        };
    }

    /** Looks, and changes nothing. */
    Found look(ObjectKey key) throws IOException {
        Optional<CatalogueEntry> entry = new CatalogueReader(destination.store(), destination.verifier()).readOne(key);
        if (entry.isEmpty()) {
            return lookWithoutObject(key);
        }
        if (!entry.get().signatureCheck().permits()) {
            return new Found.Foreign(entry.get().explanation());
        }
        return switch (entry.get().state()) {
            case BackupState.Complete(Manifest manifest)
            when isOurs(manifest)
                    && entry.get().object().filter(this::isAnotherPart).isPresent() ->
                new Found.Foreign(
                        "it is the backup itself, as both destinations lead to the same place, where a copy would be lost with it");
            case BackupState.Complete(Manifest manifest)
            when isOurs(manifest) ->
                Proof.of(destination.name(), entry.get())
                        .<Found>map(Found.Whole::new)
                        .orElseGet(() -> new Found.Foreign(entry.get().explanation()));
            case BackupState.ObjectWithoutManifest _ ->
                entry.get()
                        .object()
                        .filter(this::isOurs)
                        .<Found>map(Found.Unfinished::new)
                        .orElseGet(
                                () -> new Found.Foreign("an object without a manifest, which is not of this backup"));
            case BackupState.Complete _,
                    BackupState.Suspect _,
                    BackupState.ManifestWithoutObject _,
                    BackupState.ManifestUnreadable _,
                    BackupState.ManifestOfAnother _,
                    BackupState.SignatureWithoutManifest _,
                    BackupState.OfADrill _,
                    BackupState.Foreign _ -> new Found.Foreign(entry.get().explanation());
        };
    }

    /**
     * One that was taken for dead may write its signature or its manifest after another has removed its object. Until these are gone, too, nothing can be stored
     * at the key.
     */
    private Found lookWithoutObject(ObjectKey key) throws IOException {
        ObjectStore store = destination.store();
        ObjectKey place = BackupKeys.manifestsOf(key).getFirst();
        Optional<StoredObject> manifest = store.head(place);
        Optional<StoredObject> signature = store.head(BackupKeys.signatureOf(place));
        if (manifest.isEmpty() && signature.isEmpty()) {
            return new Found.Nothing();
        }
        if (store.head(key).isPresent()) { // written since the first look
            return look(key);
        }
        // It names no owner, and needs none: a signature of nothing is worth nothing to anybody.
        return manifest.isEmpty()
                ? new Found.Unfinished(signature.orElseThrow())
                : lookAtManifest(key, manifest.get(), signature);
    }

    private Found lookAtManifest(ObjectKey key, StoredObject manifest, Optional<StoredObject> signature)
            throws IOException {
        Reading reading = new ManifestReader(destination.store(), destination.verifier()).read(manifest, signature);
        if (!(reading instanceof Reading.Parsed parsed)
                || !parsed.signature().permits()
                || !isOurs(parsed.manifest())) {
            return new Found.Foreign("a manifest without its object, which is not of this backup");
        }
        // An attempt before the destination's encoding was changed has another key, at which it is looked for as well.
        return parsed.manifest().object().key().equals(key.value())
                ? new Found.Unfinished(manifest)
                : new Found.Nothing();
    }

    /** Removes exactly what {@link #look} has found to be unfinished: the signature first, since without the rest nobody would find it. */
    void remove(StoredObject unfinished) throws IOException {
        ObjectStore store = destination.store();
        for (ObjectKey manifest : manifests(unfinished.key())) {
            Optional<StoredObject> signature = store.head(BackupKeys.signatureOf(manifest));
            if (signature.isPresent()) {
                delete(store, signature.get());
            }
        }
        delete(store, unfinished);
    }

    /** Whose signatures go with what stands at this key. */
    private static List<ObjectKey> manifests(ObjectKey key) {
        if (BackupKeys.isSignature(key)) {
            return List.of();
        }
        return BackupKeys.isManifest(key) ? List.of(key) : BackupKeys.manifestsOf(key);
    }

    private static void delete(ObjectStore store, StoredObject object) throws ObjectStoreException {
        try {
            store.delete(object.key(), object.version());
        } catch (ObjectStoreException e) {
            if (e.kind() != ObjectStoreException.Kind.NOT_FOUND) {
                throw e;
            }
        }
    }

    private boolean isOurs(Manifest manifest) {
        return manifest.backup().uid().equals(Optional.of(uid));
    }

    private boolean isOurs(StoredObject object) {
        String owner = object.metadata().values().get(BackupRequest.OWNER);
        boolean silent = object.metadata().values().isEmpty();
        return owner == null
                ? silent && isOnAVolume(destination) && !object.lastModified().isBefore(since.minus(IMPRECISION))
                : owner.equals(uid) && !isAnotherPart(object);
    }

    /** What says nothing of itself may be either: a person has put it there, or it lies on a volume. */
    private boolean isAnotherPart(StoredObject object) {
        Map<String, String> said = object.metadata().values();
        return part == Part.COPY && said.containsKey(BackupRequest.OWNER) && !said.containsKey(COPY_OF);
    }

    /** Volumes alone keep no metadata; a bucket that shows none at an object shows that it is not ours. */
    static boolean isOnAVolume(OpenDestination destination) {
        return destination.store().location().startsWith("pvc:");
    }
}
