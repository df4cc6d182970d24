package dev.rekindle.repository.catalogue;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.history.Observation;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.Salvaged;
import dev.rekindle.repository.manifest.SignatureCheck;
import dev.rekindle.repository.manifest.SignatureCheck.BadSignature;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A backup or another object under the prefix. At least one of object, manifest and signature is present.
 *
 * @param time the start time from the manifest, or else the timestamp in the name, or else the modification time
 * @param files a control plane's files, if the manifest names them and they exist
 * @param logBase whether a change log needs it, so that retention keeps it
 */
public record CatalogueEntry(
        Optional<StoredObject> object,
        Optional<StoredObject> manifest,
        Optional<StoredObject> signature,
        BackupState state,
        SignatureCheck signatureCheck,
        Instant time,
        Optional<StoredObject> files,
        boolean logBase) {

    /** Newest first, then by descending key. */
    public static final Comparator<CatalogueEntry> NEWEST_FIRST = Comparator.comparing(CatalogueEntry::time)
            .thenComparing(CatalogueEntry::key)
            .reversed();

    public CatalogueEntry {
        if (object.isEmpty() && manifest.isEmpty() && signature.isEmpty()) {
            throw new IllegalArgumentException("a catalogue entry needs an object, a manifest or a signature");
        }
    }

    /** Creates an entry without a control plane's files. */
    public CatalogueEntry(
            Optional<StoredObject> object,
            Optional<StoredObject> manifest,
            Optional<StoredObject> signature,
            BackupState state,
            SignatureCheck signatureCheck,
            Instant time) {
        this(object, manifest, signature, state, signatureCheck, time, Optional.empty(), false);
    }

    /** Returns a copy that a change log needs. */
    public CatalogueEntry asLogBase() {
        return new CatalogueEntry(object, manifest, signature, state, signatureCheck, time, files, true);
    }

    /** Returns the key of the object, or else of the manifest, or else of the signature. */
    public ObjectKey key() {
        return object.or(() -> manifest).or(() -> signature).orElseThrow().key();
    }

    /** Returns the key up to its last {@code /}, or an empty string. The backups of a cluster share a directory. */
    public String directory() {
        String key = key().value();
        return key.substring(0, key.lastIndexOf('/') + 1);
    }

    /** Returns object, manifest, signature and files, if present. */
    public Stream<StoredObject> parts() {
        return Stream.of(object, manifest, signature, files).flatMap(Optional::stream);
    }

    /** Returns the stored size of the object, or 0 if it is missing. */
    public long size() {
        return object.map(StoredObject::size).orElse(0L);
    }

    /** Returns the total size of all parts. */
    public long bytes() {
        return parts().mapToLong(StoredObject::size).sum();
    }

    /** Returns whether it can be restored by name: it is complete and has no bad signature. */
    public boolean restorable() {
        return state instanceof BackupState.Complete && signatureCheck.permits();
    }

    /** Returns whether a restore may select it automatically: it is restorable, had quorum and is no inexact salvage. */
    public boolean verified() {
        return restorable() && !isWithoutQuorum() && !isInexact();
    }

    /** Returns its label, if it was salvaged from a data directory. */
    public Optional<Salvaged> salvage() {
        return state.readManifest().flatMap(Manifest::salvage);
    }

    /** Returns whether its manifest is that of an unconfirmed or partial salvage. */
    public boolean isInexact() {
        return state.readManifest().filter(Manifest::isInexact).isPresent();
    }

    /** Returns whether it was taken from a cluster without quorum. */
    public boolean isWithoutQuorum() {
        return state instanceof BackupState.Complete(var content)
                && content.source().isOfSurvivor();
    }

    /** Returns why it could not be checked, if so. Such a backup may well be valid. */
    public Optional<ObjectStoreException> checkFailure() {
        return state instanceof BackupState.ManifestUnreadable unreadable ? unreadable.failure() : Optional.empty();
    }

    /**
     * Returns what a trusted manifest shows of its etcd, even if the snapshot is damaged or lost. A member without
     * quorum may lag and an inexact salvage may be wrong, so they show nothing.
     */
    public Optional<Observation> observation() {
        return state.readManifest()
                .filter(content -> signatureCheck.permits() && !content.source().isOfSurvivor() && !isInexact())
                .map(content -> new Observation(
                        key().value(),
                        directory(),
                        content.source().memberId(),
                        content.source().clusterId(),
                        content.time().started(),
                        content.time().finished(),
                        content.snapshot().bootRevision(),
                        content.snapshot().bootRevision()));
    }

    /** Returns a copy in another state. */
    public CatalogueEntry withState(BackupState other) {
        return new CatalogueEntry(object, manifest, signature, other, signatureCheck, time, files, logBase);
    }

    /** Returns a copy marked as suspect. An entry that is not complete stays unchanged. */
    public CatalogueEntry suspect(String reason) {
        return state instanceof BackupState.Complete(var content)
                ? withState(new BackupState.Suspect(content, reason))
                : this;
    }

    /** Returns whether the object was rewritten after its manifest, so that its content is unverified. */
    public boolean rewritten() {
        return state instanceof BackupState.Complete(var content)
                && object.isPresent()
                && !object.get().version().agreesWith(content.object().version());
    }

    /** Returns what is wrong with the files that the manifest names. The snapshot can be restored regardless. */
    public Optional<String> filesDefect() {
        return state.readManifest().flatMap(Manifest::ofFiles).flatMap(named -> {
            if (files.isEmpty()) {
                return Optional.of("its control plane's files are missing");
            }
            return files.get().size() == named.object().size()
                    ? Optional.empty()
                    : Optional.of(
                            "its control plane's files have " + files.get().size() + " bytes instead of "
                                    + named.object().size());
        });
    }

    /** Returns whether it has a control plane's files of the expected size. */
    public boolean hasFiles() {
        return files.isPresent() && filesDefect().isEmpty();
    }

    /** Describes the entry for users. */
    public String explanation() {
        if (signatureCheck instanceof BadSignature(String reason)) {
            return reason;
        }
        if (restorable() && salvage().isPresent()) {
            return salvage().get().describe();
        }
        if (isWithoutQuorum()) {
            return "complete, but saved without a quorum: other members may have had newer data";
        }
        return object.isPresent() && manifest.isEmpty()
                ? OtherTool.of(object.get().key())
                        .map(tool -> "named like a snapshot of " + tool + "; it has no manifest")
                        .orElseGet(state::explanation)
                : state.explanation();
    }
}
