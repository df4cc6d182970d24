package dev.rekindle.repository.copy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.repository.BackupException;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.ChunkBroadcaster;
import dev.rekindle.repository.Publication;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.ManifestReader;
import dev.rekindle.repository.catalogue.ManifestReader.Reading;
import dev.rekindle.repository.catalogue.SmallObjects;
import dev.rekindle.repository.catalogue.StoredHistory;
import dev.rekindle.repository.copy.CopyException.Reason;
import dev.rekindle.repository.copy.CopyResult.Proof;
import dev.rekindle.repository.encoding.EncodedUpload;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.manifest.ControlPlane;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestContent;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.manifest.SignatureCheck.BadSignature;
import dev.rekindle.repository.manifest.StoredEncoding;
import dev.rekindle.repository.verify.DeepScan;
import dev.rekindle.repository.verify.FilesScan;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.SnapshotScanner;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * Copies and verifies a backup in one pass with bounded memory. A plain snapshot is fully scanned; an encoded one is
 * checked by size and SHA-256. The object is then published and verified in the destination. The manifest is written
 * last, with the new key and version and otherwise unchanged. A failure leaves nothing visible.
 */
public final class BackupCopy {

    private final ObjectStore from;
    private final ObjectStore to;
    private final LongConsumer progress;

    private interface ManifestStep {
        Manifest write() throws IOException;
    }

    private record Source(StoredObject object, Reading.Parsed manifest) {
        Manifest described() {
            return manifest.manifest();
        }
    }

    /**
     * Copies between two stores or within one. The caller closes them.
     *
     * @param progress receives the total bytes read, on the thread of {@link #run}
     */
    public BackupCopy(ObjectStore from, ObjectStore to, LongConsumer progress) {
        this.from = from;
        this.to = to;
        this.progress = progress;
    }

    /**
     * Copies the backup.
     *
     * @throws CopyException if the source is incomplete, mismatched or badly signed
     * @throws SnapshotCorruptException if the source is not a valid snapshot
     * @throws ObjectStoreException if a store fails or the destination key exists
     * @throws BackupException if the stored copy differs or the thread is interrupted
     */
    public CopyResult run(CopyRequest request) throws IOException {
        Source source = inspectSource(request);
        requireName(request, source);
        Publication publication = begin(request, request.destination());
        StoredObject stored;
        boolean plain = source.described().encoding().isEmpty()
                && BackupKeys.encoding(request.source().object()).isEmpty();
        Proof proof = plain ? Proof.SNAPSHOT : Proof.BYTES;
        try (Upload upload = to.create(
                        request.destination().object(),
                        request.metadata(),
                        source.object().size());
                ReadableByteChannel in =
                        from.read(source.object().key(), source.object().version(), ByteRange.ALL)) {
            switch (proof) {
                case SNAPSHOT -> copySnapshot(in, upload, source);
                case BYTES -> copyBytes(in, upload, source);
            }
            stored = upload.complete();
        }
        Manifest.StoredBytes bytes = source.described().object();
        Manifest manifest = complete(
                publication,
                request.destination(),
                stored,
                bytes.size(),
                bytes.sha256(),
                () -> publish(publication, request, source, stored));
        return new CopyResult(stored, manifest, proof, source.manifest().signature());
    }

    /** Copies a node's plain backup with its files into a directory to which nothing else writes, and encrypts it on the way. */
    public CopyResult encrypt(CatalogueEntry entry, CopyRequest request, ObjectEncoding encoding) throws IOException {
        if (encoding.recipients().isEmpty()) {
            throw new IllegalArgumentException("a control plane's backup leaves its node only encrypted");
        }
        Manifest source = entry.state().readManifest().orElseThrow();
        StoredObject object = entry.object().orElseThrow();
        String name = request.destination().object().value();
        var plainKey = new ObjectKey(name.substring(
                0, name.length() - BackupKeys.encoding(entry.key()).length()));
        BackupKeys keys = new BackupKeys(plainKey, request.destination().manifest()).encoded(encoding);
        Optional<byte[]> files = entry.hasFiles()
                ? Optional.of(FilesScan.read(
                        from, entry.files().orElseThrow(), source.ofFiles().orElseThrow(), Optional.empty()))
                : Optional.empty();
        deleteInterrupted(keys);
        Publication publication = begin(request, keys);
        EncodedUpload.StoredForm form;
        StoredObject stored;
        try (Upload upload = to.create(
                        keys.object(), request.metadata(), source.plain().size());
                var encoded = new EncodedUpload(
                        upload,
                        encoding,
                        source.source().clusterId(),
                        source.time().started())) {
            requireNone(object, source.verify(DeepScan.of(from, object, source, Optional.empty(), encoded::write)));
            form = encoded.finish(source.plain().size(), source.plain().sha256());
            stored = upload.complete();
        }
        Manifest written = complete(publication, keys, stored, form.size(), form.sha256(), () -> {
            Manifest manifest = source.withObject(Manifest.StoredBytes.of(stored, form.sha256()), form.encoding())
                    .withControlPlane(source.controlPlane().map(plane -> plane.withFiles(Optional.empty())));
            if (files.isPresent()) {
                return publication.writeWithFiles(
                        keys, request.metadata(), manifest, files.get(), encoding.recipients());
            }
            publication.write(keys, manifest);
            return manifest;
        });
        return new CopyResult(stored, written, Proof.SNAPSHOT, entry.signatureCheck());
    }

    /** Deletes what a killed copy left. Without the manifest, which has the data key, nothing can decrypt it. */
    private void deleteInterrupted(BackupKeys keys) throws ObjectStoreException {
        if (to.head(keys.manifest()).isEmpty()) {
            for (ObjectKey key : List.of(keys.object(), BackupKeys.filesOf(keys.manifest(), true), keys.signature())) {
                SmallObjects.delete(to, key);
            }
        }
    }

    /** Stores the history first, so that no reader sees the copy without its explanation. */
    private Publication begin(CopyRequest request, BackupKeys keys) throws IOException {
        var publication = new Publication(to, request.signature().signedBy());
        publication.requireFree(keys);
        for (HistoryRecord record : request.history()) {
            StoredHistory.publish(to, BackupKeys.directoryOf(keys.object()), record, publication.signer());
        }
        return publication;
    }

    /** Verifies a stored object and writes its manifest, or else deletes it. */
    private static Manifest complete(
            Publication publication, BackupKeys keys, StoredObject stored, long size, String sha256, ManifestStep step)
            throws IOException {
        try {
            publication.prove(stored, size, sha256);
            return step.write();
        } catch (IOException | RuntimeException e) {
            publication.withdraw(keys, stored, e);
            throw e;
        }
    }

    /**
     * Completes an interrupted copy whose object cannot be deleted: verifies the object against the source manifest and
     * writes the missing manifest. Fails like {@link #run}, but keeps the object.
     *
     * @param left the object at the destination key
     */
    public CopyResult finish(CopyRequest request, StoredObject left) throws IOException {
        Source source = inspectSource(request);
        requireName(request, source);
        Manifest.StoredBytes bytes = source.described().object();
        var unproved = new StoredObject(
                left.key(), left.version(), left.size(), Optional.empty(), left.metadata(), left.lastModified());
        var publication = new Publication(to, request.signature().signedBy());
        publication.prove(unproved, bytes.size(), bytes.sha256());
        Manifest manifest = publish(publication, request, source, left);
        return new CopyResult(left, manifest, Proof.BYTES, source.manifest().signature());
    }

    /** Copies a control plane's files if they are encrypted, since they leave their node in no other form. Then writes the manifest. */
    private Manifest publish(Publication publication, CopyRequest request, Source source, StoredObject object)
            throws IOException {
        Optional<Manifest> encrypted =
                source.described().ofFiles().filter(files -> files.encoding().isPresent());
        if (encrypted.isEmpty()) {
            Manifest manifest = ManifestContent.forCopy(source.described(), object, Optional.empty());
            publication.write(request.destination(), manifest);
            return manifest;
        }
        Manifest.StoredBytes expected = encrypted.get().object();
        StoredObject original = head(BackupKeys.filesOf(request.source().manifest(), true));
        byte[] bytes;
        try (InputStream in = Channels.newInputStream(from.read(original.key(), original.version(), ByteRange.ALL))) {
            bytes = in.readNBytes(2 * FilesScan.MAX_BYTES);
        }
        requireEqual(source, "controlPlane.files.object.sha256", expected.sha256(), Sha256.hexOf(bytes));
        StoredObject stored =
                publication.put(BackupKeys.filesOf(request.destination().manifest(), true), request.metadata(), bytes);
        return complete(publication, request.destination(), stored, expected.size(), expected.sha256(), () -> {
            var files = new ControlPlane.StoredFiles(
                    Manifest.StoredBytes.of(stored, expected.sha256()),
                    encrypted.get().encoding());
            Manifest manifest = ManifestContent.forCopy(source.described(), object, Optional.of(files));
            publication.write(request.destination(), manifest);
            return manifest;
        });
    }

    /** Runs the checks that do not need the snapshot's content. */
    private Source inspectSource(CopyRequest request) throws IOException {
        StoredObject object = head(request.source().object());
        StoredObject manifest = head(request.source().manifest());
        requireRecorded(request, manifest);
        Optional<StoredObject> signature = from.head(request.source().signature());
        if (request.signature() instanceof CopySignature.Refuse && signature.isPresent()) {
            throw new CopyException(
                    Reason.SIGNATURE,
                    name(manifest.key()) + " is signed, and its signature is not valid for a copy, which has another"
                            + " key; specify the keys to verify it and to sign the copy, or allow an unsigned copy");
        }
        Reading reading = new ManifestReader(from, request.signature().checkedBy()).read(manifest, signature);
        return switch (reading) {
            case Reading.Unreadable(String reason, var _) -> throw new CopyException(Reason.SOURCE_INCOMPLETE, reason);
            case Reading.Untrusted(BadSignature bad) -> throw new CopyException(Reason.SIGNATURE, bad.reason());
            case Reading.Parsed parsed
            when !parsed.lossless() && hasUnknownFields(manifest) ->
                throw new CopyException(
                        Reason.SOURCE_INCOMPLETE,
                        name(manifest.key()) + " has fields that this version of rekindle does not know, and a copy"
                                + " would lose them; copy it with the version that wrote it, or a later one");
            case Reading.Parsed parsed -> {
                var source = new Source(object, parsed);
                requireEqual(source, "object.size", source.described().object().size(), object.size());
                yield source;
            }
        };
    }

    /** A manifest that is only formatted in another way loses nothing. */
    private boolean hasUnknownFields(StoredObject manifest) throws IOException {
        try (InputStream in = Channels.newInputStream(from.read(manifest.key(), manifest.version(), ByteRange.ALL))) {
            ManifestJson.newMapper()
                    .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .readValue(in.readNBytes(ManifestJson.MAX_BYTES), Manifest.class);
            return false;
        } catch (JsonProcessingException _) {
            return true;
        }
    }

    private void requireRecorded(CopyRequest request, StoredObject manifest) throws CopyException {
        Optional<ObjectVersion> recorded = request.manifestVersion();
        if (recorded.isPresent()
                && !manifest.version().agreesWith(recorded.get().value())) {
            throw new CopyException(
                    Reason.SOURCE_DIFFERS,
                    name(manifest.key()) + " was rewritten: expected version " + recorded.get() + ", found "
                            + manifest.version() + "; nothing was copied, find out who writes to the store");
        }
    }

    private void copySnapshot(ReadableByteChannel in, Upload upload, Source source) throws IOException {
        var scanner = new SnapshotScanner(ScanOptions.snapshot().collectingRows(DeepScan.ROW_BUDGET_BYTES));
        ChunkBroadcaster.sendAll(
                in::read,
                Map.of(
                        "copy-digest",
                        (bytes, _) -> scanner.updateDigest(bytes),
                        "copy-pages",
                        (bytes, _) -> scanner.updatePages(bytes),
                        "copy-upload",
                        (bytes, _) -> upload.write(bytes)),
                progress);
        requireNone(source.object(), source.described().verify(scanner.finish()));
    }

    private void copyBytes(ReadableByteChannel in, Upload upload, Source source) throws IOException {
        var digest = new Sha256();
        ChunkBroadcaster.sendAll(
                in::read,
                Map.of(
                        "copy-digest",
                        (bytes, _) -> digest.update(bytes),
                        "copy-upload",
                        (bytes, _) -> upload.write(bytes)),
                progress);
        requireEqual(source, "object.sha256", source.described().object().sha256(), digest.hex());
    }

    private static void requireName(CopyRequest request, Source source) throws CopyException {
        boolean encrypted = source.described()
                .encoding()
                .flatMap(StoredEncoding::encryption)
                .isPresent();
        String name = request.source().object().name();
        if (encrypted && !request.destination().object().name().equals(name)) {
            throw new CopyException(
                    Reason.RENAMED,
                    "an encrypted backup is bound to its name and could not be decrypted under another; name the copy "
                            + name);
        }
    }

    private StoredObject head(ObjectKey key) throws IOException {
        return from.head(key)
                .orElseThrow(() -> new CopyException(
                        Reason.SOURCE_INCOMPLETE,
                        name(key) + " does not exist; a copy needs the object and its manifest"));
    }

    private void requireEqual(Source source, String field, Object expected, Object found) throws CopyException {
        if (!expected.equals(found)) {
            requireNone(
                    source.object(), List.of(new Manifest.Difference(field, expected.toString(), found.toString())));
        }
    }

    private void requireNone(StoredObject object, List<Manifest.Difference> differences) throws CopyException {
        if (!differences.isEmpty()) {
            throw new CopyException(
                    Reason.SOURCE_DIFFERS,
                    name(object.key()) + " does not match its manifest: "
                            + differences.stream().map(Object::toString).collect(Collectors.joining("; "))
                            + "; nothing was copied, verify the source");
        }
    }

    private String name(ObjectKey key) {
        return from.location() + key;
    }
}
