package dev.rekindle.controller.restore.source;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.ManifestNeed;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.restore.source.ChosenSnapshot.SnapshotReports;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.catalogue.DruidDeltas;
import dev.rekindle.repository.catalogue.ManifestReader;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.repository.manifest.SignatureCheck;
import dev.rekindle.snapshot.KeyspaceRules;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a stored object exists, is complete, matches its manifest and EtcdBackup, has the required signature and
 * can be decrypted. The init container verifies the content.
 */
final class SnapshotInspector {
    /** A snapshot has at least two meta pages and a digest. */
    private static final int MIN_SNAPSHOT_BYTES = 4096;

    private final OpenDestination destination;
    private final RequestedObject requested;

    /**
     * An object that passed the checks.
     *
     * @param version the version to restore, in the store's notation
     * @param manifest empty if the object has none and none is required
     */
    record InspectedObject(ObjectVersion version, CatalogueEntry entry, Optional<Manifest> manifest) {
        StoredObject object() {
            return entry.object().orElseThrow();
        }

        /** Describes the object for the status. */
        StoredObjectReport report(RequestedObject wanted) {
            return new StoredObjectReport(
                    wanted.destination(),
                    object().key().value(),
                    version.value(),
                    object().size(),
                    manifest.map(found -> found.object().sha256())
                            .or(wanted::sha256)
                            .orElse(SnapshotReports.UNKNOWN),
                    object().checksum().map(Object::toString).orElse(null),
                    entry.manifest().map(one -> one.key().value()).orElse(null),
                    entry.manifest().map(one -> one.version().value()).orElse(null),
                    manifest.flatMap(Manifest::encoding)
                            .map(encoding -> encoding.encryption().isPresent())
                            .orElse(false));
        }
    }

    SnapshotInspector(OpenDestination destination, RequestedObject requested) {
        this.destination = destination;
        this.requested = requested;
    }

    InspectedObject inspect() throws ProblemException, IOException {
        ControlPlaneRefusal.check(requested.key());
        ObjectKey key = requested.objectKey();
        CatalogueEntry entry = new CatalogueReader(destination.store(), destination.verifier())
                .readOne(key)
                .orElseThrow(() -> problem(
                        Reason.OBJECT_NOT_FOUND,
                        "there is no such object; check the key, which is relative to the destination's prefix"));
        if (entry.signatureCheck() instanceof SignatureCheck.BadSignature(String reason)) {
            throw problem(Reason.SIGNATURE_INVALID, reason + "; find the cause before you restore it");
        }
        Optional<Manifest> manifest = manifest(entry);
        if (manifest.flatMap(Manifest::controlPlane).isPresent()) {
            throw ControlPlaneRefusal.of("object " + key);
        }
        if (manifest.isPresent()) {
            requireMatchingManifest(manifest.get());
            destination.dataKey(manifest.get());
        } else {
            rejectEncrypted(key);
            rejectMissingIncrements(key);
        }
        ObjectVersion version = version(entry.object().orElseThrow(), manifest);
        requireReadable(key, version, entry.size());
        // An object without a manifest may be compressed; its content is checked separately.
        if (manifest.isPresent()) {
            requireMinimumSize(manifest.get().plain().size());
        }
        return new InspectedObject(version, entry, manifest);
    }

    private Optional<Manifest> manifest(CatalogueEntry entry) throws ProblemException {
        return switch (entry.state()) {
            case BackupState.Complete(Manifest manifest) -> Optional.of(manifest);
            case BackupState.ObjectWithoutManifest _, BackupState.Foreign _ -> withoutManifest();
            case BackupState.OfADrill _ ->
                throw problem(Reason.BAD_REQUEST, "it belongs to a drill and is deleted when the drill ends");
            case BackupState.Suspect _,
                    BackupState.ManifestWithoutObject _,
                    BackupState.ManifestUnreadable _,
                    BackupState.ManifestOfAnother _,
                    BackupState.SignatureWithoutManifest _ ->
                throw problem(
                        Reason.OBJECT_CHANGED, entry.state().explanation() + "; find the cause before you restore it");
        };
    }

    private Optional<Manifest> withoutManifest() throws ProblemException {
        if (requested.need() == ManifestNeed.REQUIRED) {
            throw problem(
                    Reason.MANIFEST_NOT_FOUND,
                    requested.recorded().isPresent()
                            ? "its manifest is missing; if you still trust the object, use source.object with manifest: Optional"
                            : "it has no manifest; set manifest: Optional if another tool created it");
        }
        if (destination.requiresSignatures()) {
            throw problem(
                    Reason.SIGNATURE_INVALID,
                    "it has no manifest and therefore no signature, but this destination requires one");
        }
        return Optional.empty();
    }

    private void rejectEncrypted(ObjectKey key) throws ProblemException {
        String encoding = BackupKeys.encoding(key);
        if (encoding.endsWith(".enc")) {
            throw problem(
                    Reason.MANIFEST_NOT_FOUND,
                    "its extension (" + encoding
                            + ") shows that it is encrypted, and it cannot be decrypted without its manifest");
        }
    }

    /** Lists the directory only for a full snapshot of etcd-druid, because it may hold millions of objects. */
    private void rejectMissingIncrements(ObjectKey key) throws ProblemException, IOException {
        if (requested.consent().withoutIncrements() || !key.name().startsWith("Full-")) {
            return;
        }
        var prefix = new ObjectPrefix(key.value().substring(0, key.value().lastIndexOf('/') + 1));
        Optional<DruidDeltas> increments = DruidDeltas.after(key.name(), DruidDeltas.in(destination.store(), prefix));
        if (increments.isPresent()) {
            throw problem(
                    Reason.BAD_REQUEST,
                    increments.get().missing()
                            + "; replayIncrements: true applies them; to continue without them, set missingIncrements: Allow");
        }
    }

    /** Compares the manifest with the values from the EtcdBackup or the user. */
    private void requireMatchingManifest(Manifest manifest) throws ProblemException {
        if (requested.sha256().isPresent()
                && !requested.sha256().get().equalsIgnoreCase(manifest.object().sha256())) {
            throw problem(
                    Reason.DIGEST_MISMATCH,
                    "expected SHA-256 " + requested.sha256().get() + ", but its manifest has "
                            + manifest.object().sha256() + "; find the cause before you restore it");
        }
        List<String> differences = new ArrayList<>();
        requested
                .recorded()
                .filter(recorded -> recorded.size() != manifest.object().size())
                .ifPresent(recorded -> differences.add("size " + recorded.size() + " in the EtcdBackup, "
                        + manifest.object().size() + " in the manifest"));
        manifest.snapshot()
                .hashKv()
                .filter(_ -> !manifest.snapshot().isHashConsistent())
                .ifPresent(hash ->
                        differences.add("revision " + manifest.snapshot().revision() + " for the snapshot, "
                                + hash.revision() + " for its key hash"));
        if (!differences.isEmpty()) {
            throw problem(
                    Reason.OBJECT_CHANGED,
                    "its metadata is inconsistent: " + String.join("; ", differences)
                            + "; find the cause before you restore it");
        }
        if (KeyspaceRules.isNeverWritten(manifest.snapshot().bootRevision())) {
            throw problem(
                    Reason.EMPTY_KEYSPACE,
                    "no key was ever written to the etcd that it was taken from; restore another backup");
        }
    }

    /** Returns the requested version, else the one in the manifest, else the current one. */
    private ObjectVersion version(StoredObject found, Optional<Manifest> manifest) throws ProblemException {
        Optional<String> expected = requested
                .version()
                .or(() -> manifest.map(known -> known.object().version()));
        if (expected.isEmpty() || found.version().agreesWith(expected.get())) {
            return found.version();
        }
        if (requested.version().isPresent()) {
            return new ObjectVersion(expected.get());
        }
        throw problem(
                Reason.OBJECT_CHANGED,
                "its manifest refers to version " + expected.get() + ", but version " + found.version()
                        + " is stored; if it is a copy that you trust, set version: "
                        + found.version() + " (its digest is still checked)");
    }

    /** Reads the last byte, which shows that the version exists, is readable and is not truncated. */
    private void requireReadable(ObjectKey key, ObjectVersion version, long size) throws ProblemException, IOException {
        try (InputStream in =
                Channels.newInputStream(destination.store().read(key, version, new ByteRange(size - 1, 1)))) {
            if (in.readNBytes(1).length != 1) {
                throw problem(Reason.OBJECT_CHANGED, "version " + version + " is shorter than " + size + " bytes");
            }
        } catch (ObjectStoreException e) {
            if (e.kind() == ObjectStoreException.Kind.CHANGED || e.kind() == ObjectStoreException.Kind.INVALID_RANGE) {
                throw problem(
                        Reason.OBJECT_CHANGED,
                        "version " + version + " with " + size
                                + " bytes no longer exists; use another backup, or find out who writes to the store");
            }
            throw e;
        }
    }

    private void requireMinimumSize(long snapshotSize) throws ProblemException {
        if (snapshotSize < MIN_SNAPSHOT_BYTES) {
            throw problem(
                    Reason.SNAPSHOT_CORRUPT, "at " + snapshotSize + " bytes it is too small to be an etcd snapshot");
        }
    }

    private ProblemException problem(Reason reason, String what) {
        return new ProblemException(
                reason, "object " + requested.key() + " of destination " + requested.destination() + ": " + what);
    }

    /** Rereads the manifest of a chosen snapshot and fails if it has changed. */
    record ChosenManifest(OpenDestination destination, StoredObjectReport object, SnapshotReport snapshot) {

        /** Returns the manifest; empty if the object has none. */
        Optional<Manifest> read() throws ProblemException, IOException {
            String key = object.manifestKey();
            if (key == null) {
                return Optional.empty();
            }
            StoredObject found = destination
                    .store()
                    .head(new ObjectKey(key))
                    .filter(one -> one.version().value().equals(object.manifestVersion()))
                    .orElseThrow(() -> changed("was deleted or overwritten"));
            Optional<StoredObject> signature = destination.store().head(BackupKeys.signatureOf(found.key()));
            // A cluster without the signing key cannot sign what it builds. The digests in the status vouch for that.
            Optional<ManifestVerifier> verifier = destination
                    .verifier()
                    .filter(_ -> BackupKeys.isManifest(found.key())
                            || destination.signer().isPresent());
            Manifest manifest = switch (new ManifestReader(destination.store(), verifier).read(found, signature)) {
                case ManifestReader.Reading.Parsed parsed -> parsed.manifest();
                case ManifestReader.Reading.Untrusted(SignatureCheck.BadSignature bad) ->
                    throw new ProblemException(Reason.SIGNATURE_INVALID, "manifest " + key + ": " + bad.reason());
                case ManifestReader.Reading.Unreadable(String reason, var _) -> throw changed(reason);
            };
            if (!manifest.object().sha256().equals(object.sha256())
                    || !manifest.plain().sha256().equals(snapshot.sha256())) {
                throw changed("has different digests");
            }
            return Optional.of(manifest);
        }

        private ProblemException changed(String what) {
            return new ProblemException(
                    Reason.OBJECT_CHANGED,
                    "the manifest " + object.manifestKey() + " of destination " + destination.name()
                            + " has changed since the restore started: it " + what
                            + "; find out who writes to the store, and create another EtcdRestore or drill");
        }
    }
}
