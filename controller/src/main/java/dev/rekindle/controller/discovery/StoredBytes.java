package dev.rekindle.controller.discovery;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.backup.Verification.Layer;
import dev.rekindle.backup.catalogue.BackupState;
import dev.rekindle.backup.catalogue.CatalogueEntry;
import dev.rekindle.backup.catalogue.CatalogueReader;
import dev.rekindle.backup.encoding.DataKey;
import dev.rekindle.backup.encoding.Decoding;
import dev.rekindle.backup.encoding.EncodingException;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.controller.backup.Discovered;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.snapshot.SnapshotScanner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads a backup's whole object and compares it with its manifest. Thread-safe. */
final class StoredBytes {
    private static final int BUFFER_BYTES = 1 << 20;
    private static final long ROW_BUDGET_BYTES = 32L << 20;

    private final Destinations destinations;

    StoredBytes(Destinations destinations) {
        this.destinations = destinations;
    }

    sealed interface Verdict {
        record Proved(Manifest manifest, SnapshotReport report) implements Verdict {}

        /** The object is missing or differs from its manifest. */
        record Refuted(Layer layer, ProblemException problem) implements Verdict {}

        /** The object could not be read. */
        record Unknown(ProblemException problem) implements Verdict {}
    }

    /** Verifies the exact version that the status names. */
    Verdict look(EtcdBackup backup) {
        StoredObjectReport stored = Objects.requireNonNull(backup.getStatus().object());
        try (OpenDestination open =
                destinations.open(stored.destination(), backup.getMetadata().getNamespace())) {
            Optional<CatalogueEntry> entry =
                    new CatalogueReader(open.store(), open.verifier()).readOne(new ObjectKey(stored.key()));
            if (entry.isEmpty()) {
                return refuted(Layer.STORE, Reason.OBJECT_NOT_FOUND, stored.key() + " no longer exists");
            }
            StoredObject object = entry.get().object().orElseThrow();
            if (!object.version().value().equals(stored.version())) {
                return refuted(
                        Layer.STORE,
                        Reason.OBJECT_CHANGED,
                        stored.key() + " has changed since discovery: expected version " + stored.version() + ", found "
                                + object.version());
            }
            if (!entry.get().signatureCheck().permits()) {
                return refuted(
                        Layer.MANIFEST, Reason.SIGNATURE_INVALID, entry.get().explanation());
            }
            if (!(entry.get().state() instanceof BackupState.Complete(var manifest))
                    || !manifest.backup().uid().equals(Optional.of(Discovered.writer(backup)))) {
                return refuted(
                        Layer.MANIFEST,
                        Reason.OBJECT_CHANGED,
                        "the manifest of " + stored.key() + " has changed since discovery: "
                                + entry.get().explanation());
            }
            return scanned(open.store(), object, manifest, open.dataKey(manifest));
        } catch (ProblemException | IOException | RuntimeException e) {
            return judged(e);
        }
    }

    private static Verdict scanned(ObjectStore store, StoredObject object, Manifest manifest, Optional<DataKey> key)
            throws IOException {
        var scanner = new SnapshotScanner(ScanOptions.snapshot().collectingRows(ROW_BUDGET_BYTES));
        ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
        try (ReadableByteChannel stored = store.read(object.key(), object.version(), ByteRange.ALL);
                ReadableByteChannel channel = Decoding.open(stored, manifest, key)) {
            while (channel.read(buffer) >= 0) {
                scanner.update(buffer.flip());
                buffer.clear();
            }
        }
        SnapshotReport report = scanner.finish();
        String differences =
                manifest.verify(report).stream().map(Object::toString).collect(Collectors.joining("; "));
        return differences.isEmpty()
                ? new Verdict.Proved(manifest, report)
                : refuted(
                        Layer.MANIFEST,
                        Reason.OBJECT_CHANGED,
                        "the object does not match its manifest: " + differences);
    }

    private static Verdict judged(Exception failure) {
        ProblemException problem = Problems.of(failure, Reason.OBJECT_NOT_FOUND);
        return switch (failure) {
            case SnapshotCorruptException _ -> new Verdict.Refuted(Layer.STRUCTURE, problem);
            case ObjectStoreException store
            when store.kind() == ObjectStoreException.Kind.NOT_FOUND
                    || store.kind() == ObjectStoreException.Kind.CHANGED -> new Verdict.Refuted(Layer.STORE, problem);
            case EncodingException damaged
            when damaged.reason() == EncodingException.Reason.OBJECT_DAMAGED ->
                refuted(Layer.STORE, Reason.OBJECT_CHANGED, String.valueOf(damaged.getMessage()));
            default ->
                problem.reason() == Reason.DECRYPTION_FAILED
                        ? new Verdict.Refuted(Layer.STORE, problem)
                        : new Verdict.Unknown(problem);
        };
    }

    private static Verdict refuted(Layer layer, Reason reason, String sentence) {
        return new Verdict.Refuted(layer, new ProblemException(reason, sentence));
    }
}
