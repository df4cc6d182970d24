package dev.rekindle.repository;

import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.repository.encoding.Compression;
import dev.rekindle.repository.encoding.EncodedUpload;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.encoding.Recipients;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.repository.manifest.ControlPlane;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestException;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.manifest.ManifestSignature;
import dev.rekindle.repository.manifest.ManifestSigner;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Completes a backup after the upload: verifies the stored object, writes the signature, then the manifest. A crash in
 * between leaves an object without a manifest, which the catalogue reports and nothing trusts.
 */
public final class Publication {
    private static final Metadata JSON = new Metadata("application/json", Map.of());

    private static final long MAX_MANIFEST_BYTES = 1 << 20;

    private final ObjectStore store;
    private final Optional<ManifestSigner> signer;

    /** Creates a publisher that signs manifests if a signer is given. */
    public Publication(ObjectStore store, Optional<ManifestSigner> signer) {
        this.store = store;
        this.signer = signer;
    }

    /** Returns the key that signs what is published. */
    public Optional<ManifestSigner> signer() {
        return signer;
    }

    /** Fails with {@code ALREADY_EXISTS} if one of the backup's keys exists. */
    public void requireFree(BackupKeys keys) throws ObjectStoreException {
        requireFree(keys.object());
        requireFree(keys.manifest());
        if (signer.isPresent()) {
            requireFree(keys.signature());
        }
    }

    /**
     * Verifies the stored object by size and checksum, or by reading it back.
     *
     * @param sha256 the digest of the stored bytes, in lower-case hex
     * @throws BackupException {@code STORE_DIFFERS}; the caller must then {@link #withdraw} the object
     */
    public void prove(StoredObject written, long size, String sha256) throws IOException {
        new UploadVerifier(store).verify(written, size, sha256);
    }

    /** Stores a control plane's files, and then the manifest that names them. A failure leaves neither. */
    public Manifest writeWithFiles(
            BackupKeys keys, Metadata metadata, Manifest manifest, byte[] archive, Optional<Recipients> recipients)
            throws IOException {
        ObjectKey key = BackupKeys.filesOf(keys.manifest(), recipients.isPresent());
        var encoding = new ObjectEncoding(Compression.NONE, recipients);
        EncodedUpload.StoredForm form;
        StoredObject stored;
        try (Upload upload = store.create(key, metadata, archive.length);
                var encoded = new EncodedUpload(
                        upload,
                        encoding,
                        manifest.source().clusterId(),
                        manifest.time().started())) {
            encoded.write(ByteBuffer.wrap(archive));
            form = encoded.finish(archive.length, Sha256.hexOf(archive));
            stored = upload.complete();
        }
        try {
            prove(stored, form.size(), form.sha256());
            var files = new ControlPlane.StoredFiles(Manifest.StoredBytes.of(stored, form.sha256()), form.encoding());
            Manifest complete = manifest.withControlPlane(
                    manifest.controlPlane().map(plane -> plane.withFiles(Optional.of(files))));
            write(keys, complete);
            return complete;
        } catch (IOException | RuntimeException e) {
            withdraw(keys, stored, e);
            throw e;
        }
    }

    /** Writes the optional signature and then the manifest. A failure leaves neither. */
    public void write(BackupKeys keys, Manifest manifest) throws IOException {
        byte[] json = ManifestJson.write(manifest);
        if (signer.isEmpty()) {
            put(keys.manifest(), JSON, json);
            return;
        }
        ManifestSignature signature = signer.get().sign(json);
        StoredObject stored = put(keys.signature(), JSON, signature.write());
        try {
            put(keys.manifest(), JSON, json);
        } catch (IOException | RuntimeException e) {
            uninterrupted(() -> {
                if (!hasContent(keys.manifest(), json, e)) {
                    remove(stored, e);
                }
            });
            throw e;
        }
    }

    /**
     * Deletes an unverified object, or one without a manifest, so that it is not mistaken for a backup. Keeps it if
     * another attempt's manifest references it: in an unversioned bucket, equal content has the same version.
     */
    public void withdraw(BackupKeys keys, StoredObject stored, Exception cause) {
        uninterrupted(() -> {
            if (!isReferenced(keys.manifest(), stored, cause)) {
                remove(stored, cause);
            }
        });
    }

    /** Runs cleanup with the interrupt flag cleared, so that it completes. */
    private static void uninterrupted(Runnable work) {
        boolean interrupted = Thread.interrupted();
        try {
            work.run();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Returns whether the manifest references the object; true if the store cannot be read. */
    private boolean isReferenced(ObjectKey manifest, StoredObject stored, Exception cause) {
        try {
            Optional<StoredObject> existing = store.head(manifest);
            if (existing.isEmpty()) {
                return false;
            }
            try (InputStream in = Channels.newInputStream(
                    store.read(manifest, existing.get().version(), new ByteRange(0, MAX_MANIFEST_BYTES)))) {
                Manifest written = ManifestJson.read(in.readAllBytes(), manifest.value());
                return Stream.concat(Stream.of(written), written.ofFiles().stream())
                        .map(Manifest::object)
                        .anyMatch(named -> named.key().equals(stored.key().value())
                                && stored.version().agreesWith(named.version()));
            }
        } catch (ManifestException e) {
            return false;
        } catch (IOException e) {
            cause.addSuppressed(e);
            return true;
        }
    }

    /** Returns whether another attempt wrote the same manifest and so needs the signature; true if unknown. */
    private boolean hasContent(ObjectKey key, byte[] bytes, Exception cause) {
        try {
            return findIdentical(key, bytes).isPresent();
        } catch (IOException e) {
            cause.addSuppressed(e);
            return true;
        }
    }

    private void remove(StoredObject stored, Exception cause) {
        try {
            store.delete(stored.key(), stored.version());
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    /** Writes an object. Accepts an identical existing one, left by a lost response or an interrupted attempt. */
    public StoredObject put(ObjectKey key, Metadata metadata, byte[] bytes) throws IOException {
        try (Upload upload = store.create(key, metadata, bytes.length)) {
            upload.write(ByteBuffer.wrap(bytes));
            return upload.complete();
        } catch (ObjectStoreException e) {
            if (e.kind() == Kind.OUTCOME_UNKNOWN || e.kind() == Kind.ALREADY_EXISTS) {
                return findIdentical(key, bytes).orElseThrow(() -> e);
            }
            throw e;
        }
    }

    private Optional<StoredObject> findIdentical(ObjectKey key, byte[] bytes) throws IOException {
        Optional<StoredObject> existing = store.head(key);
        return existing.isPresent() && hasContent(existing.get(), bytes) ? existing : Optional.empty();
    }

    private boolean hasContent(StoredObject object, byte[] bytes) throws IOException {
        try (InputStream in = Channels.newInputStream(store.read(object.key(), object.version(), ByteRange.ALL))) {
            return Arrays.equals(in.readNBytes(bytes.length + 1), bytes);
        }
    }

    private void requireFree(ObjectKey key) throws ObjectStoreException {
        if (store.head(key).isPresent()) {
            throw new ObjectStoreException(
                    Kind.ALREADY_EXISTS,
                    store.location() + key + " already exists and is never replaced; choose another name");
        }
    }
}
