package dev.rekindle.controller.restore.source;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.backup.BackupKeys;
import dev.rekindle.backup.catalogue.ManifestReader;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.backup.manifest.SignatureCheck;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.StoredObject;
import java.io.IOException;
import java.util.Optional;

/** Rereads the manifest of a chosen snapshot and fails if it has changed. */
final class ChosenManifest {
    private final OpenDestination destination;
    private final StoredObjectReport object;
    private final SnapshotReport snapshot;

    ChosenManifest(OpenDestination destination, StoredObjectReport object, SnapshotReport snapshot) {
        this.destination = destination;
        this.object = object;
        this.snapshot = snapshot;
    }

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
        Manifest manifest =
                switch (new ManifestReader(destination.store(), destination.verifier()).read(found, signature)) {
                    case ManifestReader.Reading.Parsed parsed -> believed(parsed);
                    case ManifestReader.Reading.Unreadable(String reason) -> throw changed(reason);
                };
        if (!manifest.object().sha256().equals(object.sha256())
                || !manifest.plain().sha256().equals(snapshot.sha256())) {
            throw changed("has different digests");
        }
        return Optional.of(manifest);
    }

    private Manifest believed(ManifestReader.Reading.Parsed parsed) throws ProblemException {
        if (parsed.signature() instanceof SignatureCheck.BadSignature(String reason)) {
            throw new ProblemException(Reason.SIGNATURE_INVALID, "manifest " + object.manifestKey() + ": " + reason);
        }
        return parsed.manifest();
    }

    private ProblemException changed(String what) {
        return new ProblemException(
                Reason.OBJECT_CHANGED,
                "the manifest " + object.manifestKey() + " of destination " + destination.name()
                        + " has changed since the restore started: it " + what
                        + "; find out who writes to the store, and create another EtcdRestore");
    }
}
