package dev.rekindle.controller.restore.replay;

import static java.util.Objects.requireNonNull;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.api.restore.ReplayReport;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.restore.source.ChosenSnapshot.SnapshotReports;
import dev.rekindle.controller.restore.source.RefusalProblems;
import dev.rekindle.controller.restore.source.SourceRequest;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.Publication;
import dev.rekindle.repository.catalogue.Listing;
import dev.rekindle.repository.encoding.EncodedUpload;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.ReplayPlan;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestContent;
import dev.rekindle.repository.replay.ReplayResult;
import dev.rekindle.repository.replay.SnapshotBuilder;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.repository.select.RefusalException;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.snapshot.Sizes;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.snapshot.packed.FileKind;
import dev.rekindle.snapshot.packed.UnpackedStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Builds, stores and deletes the snapshot of one request. The caller closes the destination. */
record BuiltSnapshots(SourceRequest request, OpenDestination open) {
    private static final int BUFFER_BYTES = 256 << 10;
    private static final Manifest.Source UNKNOWN_SOURCE =
            new Manifest.Source("0", "0", "", "", "", 0, "not-compared", List.of());

    /** A stored result, and the key of the backup that it was built from. */
    record Built(
            StoredObjectReport object, Manifest manifest, ReplayResult result, String base, List<String> warnings) {}

    /** Returns a directory that catalogues skip. Older releases find no name of a backup in it, and leave it alone. */
    static ObjectPrefix directory(SourceRequest request) {
        var target = new ObjectPrefix(request.namespace() + "/" + request.etcd() + "/");
        return new ObjectPrefix(BackupKeys.logOf(target).value() + "restores/" + request.uid() + "/");
    }

    /** Builds the revision that the status pins. */
    Built build(Path scratch, Manifest.Tool tool) throws ProblemException, IOException {
        StoredObjectReport base = requireNonNull(request.object());
        ReplayReport replay = requireNonNull(request.replay());
        ObjectPrefix directory = BackupKeys.directoryOf(new ObjectKey(base.key()));
        var point =
                new RestorePoint.AtRevision(requireNonNull(replay.revision()), Optional.ofNullable(replay.timeline()));
        Path full = scratch.resolve("full.db");
        Path output = scratch.resolve("built.db");
        try {
            if (request.source().pointInTime() == null) {
                unpack(base, full);
                requireSpace(scratch, Files.size(full));
                return store(
                        output,
                        SnapshotBuilder.buildFromDruid(full, open.store(), directory, point, output),
                        Optional.empty(),
                        tool);
            }
            Repository repository = repository(directory, base, point);
            ChangeLog log = repository.log(directory);
            return repository.read(new Selector.At(point), open.rules(), chosen -> {
                ReplayPlan plan = chosen.replay().orElseThrow();
                try {
                    requireSpace(scratch, SnapshotBuilder.scratchBytes(log, plan));
                } catch (ProblemException e) {
                    throw new IOException(e);
                }
                return store(output, SnapshotBuilder.build(log, plan, scratch, output), Optional.of(chosen), tool);
            });
        } catch (RefusalException e) {
            throw e.kind() == RefusalException.Kind.DAMAGED ? RefusalProblems.of(e, open.name()) : changed(base, point);
        } catch (IOException e) {
            throw e.getCause() instanceof ProblemException problem ? problem : Problems.of(e, Reason.OBJECT_NOT_FOUND);
        } finally {
            Files.deleteIfExists(full);
            Files.deleteIfExists(output);
        }
    }

    /**
     * Allows the base that the preflight has checked, and in case that is damaged, older ones of the same Kubernetes object. Later
     * backups serve as checkpoints.
     */
    private Repository repository(ObjectPrefix directory, StoredObjectReport base, RestorePoint.AtRevision point)
            throws ProblemException, IOException {
        var repository = new Repository(open.store(), directory, open.verifier(), open.privateKeys());
        Manifest pinned = repository.catalogue().entries().stream()
                .filter(entry -> entry.key().value().equals(base.key()))
                .flatMap(entry -> entry.state().readManifest().stream())
                .filter(manifest -> manifest.object().sha256().equals(base.sha256()))
                .findFirst()
                .orElseThrow(() -> changed(base, point));
        return repository.only(entry -> entry.key().value().equals(base.key())
                || entry.state()
                        .readManifest()
                        .filter(other -> other.backup()
                                .namespace()
                                .equals(pinned.backup().namespace()))
                        .filter(other ->
                                other.snapshot().bootRevision() > point.revision() || mayReplace(other, pinned))
                        .isPresent());
    }

    private static boolean mayReplace(Manifest other, Manifest pinned) {
        return other.time().started().isBefore(pinned.time().started())
                && other.snapshot().bootRevision() <= pinned.snapshot().bootRevision()
                && other.backup().clusterUid().equals(pinned.backup().clusterUid())
                && other.controlPlane().isEmpty();
    }

    private static ProblemException changed(StoredObjectReport base, RestorePoint.AtRevision point) {
        return new ProblemException(
                Reason.OBJECT_NOT_FOUND,
                "the backup " + base.key() + " or a segment up to revision " + point.revision()
                        + " was deleted or changed after the preflight, perhaps by retention; create another EtcdRestore or drill");
    }

    private void requireSpace(Path scratch, long needed) throws ProblemException, IOException {
        long free = Files.getFileStore(scratch).getUsableSpace();
        if (free < needed) {
            throw new ProblemException(
                    Reason.NO_SPACE,
                    "it needs about " + Sizes.of(needed) + " of the node's disk, which has " + Sizes.of(free)
                            + " free; choose other nodes in spec.jobs.nodeSelector of EtcdBackupDestination/"
                            + open.name());
        }
    }

    private void unpack(StoredObjectReport full, Path file) throws ProblemException, IOException {
        Path stored = file.resolveSibling("stored");
        try {
            var digest = new Sha256();
            try (ReadableByteChannel in = open.store()
                            .read(
                                    new ObjectKey(full.key()),
                                    new ObjectVersion(requireNonNull(full.version())),
                                    ByteRange.ALL);
                    OutputStream out = Files.newOutputStream(stored)) {
                for (ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES); in.read(buffer.clear()) >= 0; ) {
                    out.write(buffer.array(), 0, buffer.position());
                    digest.update(buffer.flip());
                }
            }
            String found = digest.hex();
            if (!full.sha256().equals(SnapshotReports.UNKNOWN) && !full.sha256().equalsIgnoreCase(found)) {
                throw new ProblemException(
                        Reason.DIGEST_MISMATCH,
                        "object " + full.key() + ": expected SHA-256 " + full.sha256() + ", found " + found
                                + "; find the cause before you restore it");
            }
            try (InputStream head = Files.newInputStream(stored);
                    InputStream in = Files.newInputStream(stored)) {
                boolean packed = UnpackedStream.canUnpack(head.readNBytes(FileKind.BYTES));
                Files.copy(packed ? UnpackedStream.open(in) : in, file);
            }
        } finally {
            Files.deleteIfExists(stored);
        }
    }

    /** {@code chosen} is empty for etcd-druid, whose snapshots have no manifest. */
    private Built store(Path file, ReplayResult result, Optional<Chosen> chosen, Manifest.Tool tool)
            throws IOException {
        Manifest.Source source = chosen.map(one -> one.manifest().source()).orElse(UNKNOWN_SOURCE);
        Manifest.Subject subject = chosen.map(one -> one.manifest().backup()).orElse(Manifest.Subject.NONE);
        // Each pod has its own key, because one on a lost node may still run.
        ObjectKey key = directory(request).key(UUID.randomUUID() + ".built");
        var keys = new BackupKeys(key, key.withSuffix(".json"));
        SnapshotReport report = result.report();
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        EncodedUpload.StoredForm form;
        StoredObject stored;
        try (FileChannel in = FileChannel.open(file);
                Upload upload = open.store().create(key, Metadata.NONE, report.size());
                var encoded = new EncodedUpload(upload, open.encoding(), source.clusterId(), now)) {
            for (ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES); in.read(buffer.clear()) >= 0; ) {
                encoded.write(buffer.flip());
            }
            form = encoded.finish(report.size(), report.sha256());
            stored = upload.complete();
        }
        var manifest = new Manifest(
                form.encoding().isPresent() ? Manifest.ENCODED_FORMAT : Manifest.FORMAT,
                Manifest.StoredBytes.of(stored, form.sha256()),
                form.encoding(),
                ManifestContent.content(report, report.hashKv()),
                source,
                subject,
                new Manifest.Times(now, now, 0),
                tool);
        // Unless signatures are required, the base and the changes may have had none.
        var publication = new Publication(open.store(), open.signer().filter(_ -> open.requiresSignatures()));
        publication.prove(stored, form.size(), form.sha256());
        publication.write(keys, manifest);
        var object = new StoredObjectReport(
                open.name(),
                key.value(),
                stored.version().value(),
                stored.size(),
                form.sha256(),
                manifest.object().checksum().orElse(null),
                keys.manifest().value(),
                open.store()
                        .head(keys.manifest())
                        .map(found -> found.version().value())
                        .orElse(null),
                open.encoding().recipients().isPresent());
        String pinned = requireNonNull(request.object()).key();
        String used = chosen.map(one -> one.backup().key().value()).orElse(pinned);
        var warnings = new ArrayList<>(chosen.map(Chosen::warnings).orElse(List.of()));
        if (!used.equals(pinned)) {
            warnings.addFirst(pinned + " is damaged, so the snapshot was built from " + used);
        }
        return new Built(object, manifest, result, used, warnings);
    }

    /** Deletes what any pod has stored for the restore, and its unfinished uploads. */
    void deleteAll() throws ObjectStoreException {
        for (StoredObject object : Listing.all(open.store(), directory(request))) {
            open.store().delete(object.key(), object.version());
        }
        try {
            open.store().sweep(directory(request), Duration.ZERO);
        } catch (ObjectStoreException e) {
            // A bucket may leave unfinished uploads to its lifecycle rules.
            if (e.kind() != ObjectStoreException.Kind.DENIED && e.kind() != ObjectStoreException.Kind.UNSUPPORTED) {
                throw e;
            }
        }
    }
}
