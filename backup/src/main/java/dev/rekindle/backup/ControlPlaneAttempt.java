package dev.rekindle.backup;

import dev.rekindle.backup.encoding.Compression;
import dev.rekindle.backup.encoding.EncodedUpload;
import dev.rekindle.backup.encoding.ObjectEncoding;
import dev.rekindle.backup.encoding.Recipients;
import dev.rekindle.backup.encoding.Sha256;
import dev.rekindle.backup.etcd.EtcdKv;
import dev.rekindle.backup.manifest.ControlPlane;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** Adds a control plane's files to one {@link SnapshotAttempt}. */
final class ControlPlaneAttempt {
    private final ControlPlaneSource source;
    private final byte[] archive;

    /** The files changed while the snapshot was taken, so they may not fit it. */
    static final class FilesChangedException extends IOException {
        private static final long serialVersionUID = 1L;

        FilesChangedException() {
            super(
                    "the control plane's files changed during the backup; try again when keys and certificates are no longer being rotated");
        }
    }

    /** Reads the files. Call it before the snapshot starts. */
    ControlPlaneAttempt(ControlPlaneSource source) throws IOException {
        this.source = source;
        this.archive = source.archive();
    }

    /** Describes the control plane after the snapshot has ended. */
    ControlPlane describe(Optional<EtcdKv> etcd, long revision) throws IOException {
        ControlPlane described = source.describe(etcd, revision);
        if (!Arrays.equals(archive, source.archive())) {
            throw new FilesChangedException();
        }
        return described;
    }

    /** Stores the files if they may be stored, and then the manifest that names them. A failure leaves neither. */
    Manifest publish(Publication publication, ObjectStore store, BackupRequest request, Manifest manifest)
            throws IOException {
        Optional<Recipients> recipients = request.options().encoding().recipients();
        if (recipients.isEmpty() && !source.isStoreOnNode()) {
            publication.write(request.keys(), manifest);
            return manifest;
        }
        ObjectKey key = BackupKeys.filesOf(request.keys().manifest(), recipients.isPresent());
        var encoding = new ObjectEncoding(Compression.NONE, recipients);
        EncodedUpload.StoredForm form;
        StoredObject stored;
        try (Upload upload = store.create(key, request.metadata(), archive.length);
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
            publication.prove(stored, form.size(), form.sha256());
            var files = new ControlPlane.StoredFiles(Manifest.StoredBytes.of(stored, form.sha256()), form.encoding());
            Manifest complete = manifest.withControlPlane(
                    manifest.controlPlane().map(plane -> plane.withFiles(Optional.of(files))));
            publication.write(request.keys(), complete);
            return complete;
        } catch (IOException | RuntimeException e) {
            publication.withdraw(request.keys(), stored, e);
            throw e;
        }
    }
}
