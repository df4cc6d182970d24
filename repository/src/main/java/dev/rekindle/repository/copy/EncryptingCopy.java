package dev.rekindle.repository.copy;

import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.Publication;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.encoding.EncodedUpload;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestSigner;
import dev.rekindle.repository.verify.DeepScan;
import dev.rekindle.repository.verify.FilesScan;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Copies a node's plain backup with its files, and verifies, encrypts and signs it on the way. A failure leaves no manifest. */
public record EncryptingCopy(ObjectStore from, ObjectStore to, ObjectEncoding encoding, ManifestSigner signer) {
    public EncryptingCopy {
        if (encoding.recipients().isEmpty()) {
            throw new IllegalArgumentException("a control plane's backup leaves its node only encrypted");
        }
    }

    /** Copies a restorable backup into a directory to which nothing else writes. */
    public void run(CatalogueEntry entry, ObjectPrefix directory) throws IOException {
        Manifest source = entry.state().readManifest().orElseThrow();
        ObjectKey manifestKey =
                directory.key(entry.manifest().orElseThrow().key().name());
        String name = entry.key().name();
        ObjectKey plainKey = directory.key(name.substring(
                0, name.length() - BackupKeys.encoding(entry.key()).length()));
        BackupKeys keys = new BackupKeys(plainKey, manifestKey).encoded(encoding);
        Optional<byte[]> files = entry.hasFiles()
                ? Optional.of(FilesScan.read(
                        from, entry.files().orElseThrow(), source.ofFiles().orElseThrow(), Optional.empty()))
                : Optional.empty();

        var publication = new Publication(to, Optional.of(signer));
        deleteInterrupted(keys);
        publication.requireFree(keys);
        EncodedUpload.StoredForm form;
        StoredObject stored;
        try (Upload upload =
                        to.create(keys.object(), Metadata.NONE, source.plain().size());
                var encoded = new EncodedUpload(
                        upload,
                        encoding,
                        source.source().clusterId(),
                        source.time().started())) {
            List<Manifest.Difference> differences = source.verify(
                    DeepScan.of(from, entry.object().orElseThrow(), source, Optional.empty(), encoded::write));
            if (!differences.isEmpty()) {
                throw new CopyException(
                        CopyException.Reason.SOURCE_DIFFERS,
                        from.location() + entry.key() + " does not match its manifest: " + differences.getFirst()
                                + "; check the node's disk");
            }
            form = encoded.finish(source.plain().size(), source.plain().sha256());
            stored = upload.complete();
        }
        try {
            publication.prove(stored, form.size(), form.sha256());
            var manifest = new Manifest(
                    Manifest.ENCODED_FORMAT,
                    Manifest.StoredBytes.of(stored, form.sha256()),
                    form.encoding(),
                    source.snapshot(),
                    source.source(),
                    source.backup(),
                    source.time(),
                    source.tool(),
                    source.controlPlane().map(plane -> plane.withFiles(Optional.empty())));
            if (files.isPresent()) {
                publication.writeWithFiles(keys, Metadata.NONE, manifest, files.get(), encoding.recipients());
            } else {
                publication.write(keys, manifest);
            }
        } catch (IOException | RuntimeException e) {
            publication.withdraw(keys, stored, e);
            throw e;
        }
    }

    /** Deletes what a killed copy left. Without the manifest, which has the data key, nothing can decrypt it. */
    private void deleteInterrupted(BackupKeys keys) throws ObjectStoreException {
        if (to.head(keys.manifest()).isPresent()) {
            return;
        }
        for (ObjectKey key : List.of(keys.object(), BackupKeys.filesOf(keys.manifest(), true), keys.signature())) {
            Optional<StoredObject> left = to.head(key);
            if (left.isPresent()) {
                to.delete(key, left.get().version());
            }
        }
    }
}
