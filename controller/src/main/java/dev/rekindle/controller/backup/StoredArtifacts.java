package dev.rekindle.controller.backup;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.backup.BackupRequest;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.catalogue.ManifestReader;
import dev.rekindle.repository.catalogue.ManifestReader.Reading;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.SignatureCheck;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds what one backup has in a store. A manifest belongs to the backup if it has its UID; an object without a
 * manifest, if its metadata has. Volumes keep no metadata, so there an object at the backup's key counts if it was
 * written after the first attempt was recorded.
 *
 * @param uid of the EtcdBackup
 * @param since when the first attempt was recorded
 * @param part whether to find the original or a copy; the other is left alone
 */
record StoredArtifacts(OpenDestination destination, String uid, Instant since, Part part) {
    /** Metadata key of a copy: its source destination. */
    static final String COPY_OF = "rekindle-copy-of";

    /** A store may round times to seconds, and its clock may be slightly behind. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(2);

    enum Part {
        ORIGINAL,
        /** Two destinations may point to the same location, where the original must not count as its own copy. */
        COPY
    }

    /** What is stored at a key. */
    sealed interface Artifact {
        record Nothing() implements Artifact {}

        record Complete(VerifiedBackup backup) implements Artifact {}

        /** Part of this backup: an object without a manifest, a manifest without an object, or a signature alone. */
        record Incomplete(StoredObject object) implements Artifact {}

        /** Something that does not belong to this backup. */
        record Foreign(String what) implements Artifact {}
    }

    static StoredArtifacts ofOriginal(OpenDestination destination, EtcdBackup backup) {
        return new StoredArtifacts(
                destination,
                backup.getMetadata().getUid(),
                Objects.requireNonNull(backup.getStatus().startTime(), "status.startTime"),
                Part.ORIGINAL);
    }

    static StoredArtifacts ofCopy(OpenDestination to, EtcdBackup backup) {
        // The backup completes before any attempt to copy it.
        Instant since = Objects.requireNonNull(backup.getStatus().completionTime(), "status.completionTime");
        return new StoredArtifacts(to, DiscoveryLabels.writer(backup), since, Part.COPY);
    }

    /** Adopts a backup that a superseded attempt published after this one checked the key. Rethrows other failures. */
    VerifiedBackup adoptAfterConflict(ObjectStoreException failure, ObjectKey key)
            throws IOException, ProblemException {
        if (failure.kind() != ObjectStoreException.Kind.ALREADY_EXISTS) {
            throw failure;
        }
        return switch (inspect(key)) {
            case Artifact.Complete(VerifiedBackup verified) -> verified;
            case Artifact.Nothing(), Artifact.Incomplete _ ->
                throw new ProblemException(
                        Reason.INTERRUPTED, "another attempt wrote to the same key at the same time", failure);
            case Artifact.Foreign _ -> throw failure;
        };
    }

    /** Reads back what was just stored, so that the status has the same source as for an adopted backup. */
    VerifiedBackup readBack(ObjectKey key) throws IOException, ProblemException {
        return switch (inspect(key)) {
            case Artifact.Complete(VerifiedBackup verified) -> verified;
            case Artifact.Nothing(), Artifact.Incomplete _ ->
                throw new ProblemException(
                        Reason.STORE_UNAVAILABLE,
                        key
                                + " or its manifest disappeared after it was stored; check what deletes objects in this store");
            case Artifact.Foreign(String what) ->
                throw new ProblemException(Reason.OBJECT_CHANGED, key + " changed after it was stored: " + what);
        };
    }

    Artifact inspect(ObjectKey key) throws IOException {
        Optional<CatalogueEntry> entry = new CatalogueReader(destination.store(), destination.verifier()).readOne(key);
        if (entry.isEmpty()) {
            return inspectWithoutObject(key);
        }
        if (!entry.get().signatureCheck().permits()) {
            return new Artifact.Foreign(entry.get().explanation());
        }
        // What is adopted gets signed for copies and in history records.
        if (destination.signer().isPresent() && entry.get().signatureCheck() instanceof SignatureCheck.Unsigned) {
            return new Artifact.Foreign("its manifest has no signature, although this destination signs");
        }
        return switch (entry.get().state()) {
            case BackupState.Complete(Manifest manifest)
            when isOurs(manifest)
                    && entry.get().object().filter(this::isAnotherPart).isPresent() ->
                new Artifact.Foreign(
                        "it is the original backup: both destinations point to the same location, so a copy would be lost with it");
            case BackupState.Complete(Manifest manifest)
            when isOurs(manifest) ->
                VerifiedBackup.of(destination.name(), entry.get())
                        .<Artifact>map(Artifact.Complete::new)
                        .orElseGet(() -> new Artifact.Foreign(entry.get().explanation()));
            case BackupState.ObjectWithoutManifest _ ->
                entry.get()
                        .object()
                        .filter(this::isOurs)
                        .<Artifact>map(Artifact.Incomplete::new)
                        .orElseGet(() -> new Artifact.Foreign(
                                "an object without a manifest that does not belong to this backup"));
            case BackupState.Complete _,
                    BackupState.Suspect _,
                    BackupState.ManifestWithoutObject _,
                    BackupState.ManifestUnreadable _,
                    BackupState.ManifestOfAnother _,
                    BackupState.SignatureWithoutManifest _,
                    BackupState.OfADrill _,
                    BackupState.Foreign _ -> new Artifact.Foreign(entry.get().explanation());
        };
    }

    /**
     * Finds a signature or manifest that a superseded attempt wrote after its object was deleted. Either blocks the key
     * until it is deleted too.
     */
    private Artifact inspectWithoutObject(ObjectKey key) throws IOException {
        ObjectStore store = destination.store();
        ObjectKey manifestKey = BackupKeys.manifestsOf(key).getFirst();
        Optional<StoredObject> manifest = store.head(manifestKey);
        Optional<StoredObject> signature = store.head(BackupKeys.signatureOf(manifestKey));
        if (manifest.isEmpty() && signature.isEmpty()) {
            return new Artifact.Nothing();
        }
        if (store.head(key).isPresent()) { // written since the first check
            return inspect(key);
        }
        // A signature names no owner, but without its manifest it is useless to anybody.
        return manifest.isEmpty()
                ? new Artifact.Incomplete(signature.orElseThrow())
                : inspectManifest(key, manifest.get(), signature);
    }

    private Artifact inspectManifest(ObjectKey key, StoredObject manifest, Optional<StoredObject> signature)
            throws IOException {
        Reading reading = new ManifestReader(destination.store(), destination.verifier()).read(manifest, signature);
        if (!(reading instanceof Reading.Parsed parsed) || !isOurs(parsed.manifest())) {
            return new Artifact.Foreign("a manifest without an object that does not belong to this backup");
        }
        // An attempt from before a change of encoding has another key, which is checked separately.
        return parsed.manifest().object().key().equals(key.value())
                ? new Artifact.Incomplete(manifest)
                : new Artifact.Nothing();
    }

    /** Deletes what {@link #inspect} found incomplete. The signature is first, since nothing would find it afterwards. */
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

    /** Returns the manifests whose signatures are deleted with this key. */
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
        boolean noMetadata = object.metadata().values().isEmpty();
        return owner == null
                ? noMetadata
                        && isOnAVolume(destination)
                        && !object.lastModified().isBefore(since.minus(CLOCK_TOLERANCE))
                : owner.equals(uid) && !isAnotherPart(object);
    }

    /**
     * Detects the original when a copy is expected. An object without metadata may be either: it was uploaded manually
     * or is on a volume.
     */
    private boolean isAnotherPart(StoredObject object) {
        Map<String, String> metadata = object.metadata().values();
        return part == Part.COPY && metadata.containsKey(BackupRequest.OWNER) && !metadata.containsKey(COPY_OF);
    }

    /** Returns whether the store keeps no metadata. In a bucket, an object without metadata is foreign. */
    static boolean isOnAVolume(OpenDestination destination) {
        return destination.store().location().startsWith("pvc:");
    }
}
