package dev.rekindle.backup;

import dev.rekindle.etcd.EtcdKv;
import dev.rekindle.repository.Publication;
import dev.rekindle.repository.encoding.Recipients;
import dev.rekindle.repository.manifest.ControlPlane;
import dev.rekindle.repository.manifest.Manifest;
import java.io.IOException;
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
        if (!source.isCurrent(archive)) {
            throw new FilesChangedException();
        }
        return described;
    }

    /** Stores the files if they may be stored, and then the manifest that names them. A failure leaves neither. */
    Manifest publish(Publication publication, BackupRequest request, Manifest manifest) throws IOException {
        Optional<Recipients> recipients = request.options().encoding().recipients();
        if (recipients.isEmpty() && !source.isStoreOnNode()) {
            publication.write(request.keys(), manifest);
            return manifest;
        }
        return publication.writeWithFiles(request.keys(), request.metadata(), manifest, archive, recipients);
    }
}
