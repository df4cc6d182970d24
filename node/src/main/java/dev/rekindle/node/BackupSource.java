package dev.rekindle.node;

import dev.rekindle.common.keys.RecoveryFile;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.drill.check.CheckFailedException;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.node.controlplane.Distribution;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.encoding.DataKey;
import dev.rekindle.repository.encoding.Decoding;
import dev.rekindle.repository.history.RevisionRegression;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.verify.FilesScan;
import dev.rekindle.source.BackupFinder;
import dev.rekindle.source.Caller;
import dev.rekindle.source.KeyFiles;
import dev.rekindle.source.LogPoint;
import dev.rekindle.source.Stores;
import dev.rekindle.source.TicketSource;
import dev.rekindle.source.VerifiedDownload;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The backups that a request leads to. Closing it closes their store. */
final class BackupSource implements AutoCloseable {
    private final StoreUrl directory;
    private final Optional<String> named;
    private final NodeRequest request;
    private final KeyFiles keys;
    private final ObjectStore store;
    private final Catalogue catalogue;

    private BackupSource(
            StoreUrl directory, Optional<String> named, NodeRequest request, KeyFiles keys, ObjectStore store)
            throws IOException {
        this.directory = directory;
        this.named = named;
        this.request = request;
        this.keys = keys;
        this.store = store;
        this.catalogue = new CatalogueReader(store, keys.verifier()).read(ObjectPrefix.ROOT);
    }

    static BackupSource open(NodeRoot root, NodeRequest request, Caller caller)
            throws IOException, CommandFailedException {
        KeyFiles keys = request.keys();
        Optional<StoreUrl> recovery =
                keys.recovery().map(RecoveryFile::location).map(StoreUrl::parse);
        StoreUrl home = recovery.orElseGet(() -> StoreUrl.of(root.resolve(ControlPlaneNames.DIRECTORY)))
                .resolve("");
        StoreUrl url = request.from().map(StoreUrl::parse).orElse(home);
        // The whole location tells of all members, and the recovery file has its endpoint.
        boolean isAtHome = (recovery.isPresent() || url.scheme() == StoreUrl.Scheme.FILE)
                && request.from().map(text -> Stores.inherits(text, home)).orElse(true);
        StoreUrl directory = isAtHome
                ? home
                : new StoreUrl(
                        url.scheme(),
                        url.bucket(),
                        url.path().substring(0, url.path().lastIndexOf('/') + 1),
                        url.parameters());
        if (directory.scheme() != StoreUrl.Scheme.FILE && keys.verifier().isEmpty()) {
            throw ErrorReport.usage(
                            "a backup from a bucket must be signed, because a forged one would own the cluster",
                            "pass --recovery-file or --verify-key")
                    .asException();
        }
        if (request.from().isEmpty() && recovery.isEmpty()) {
            DurableFiles.privateDirectory(Path.of(home.path()));
        }
        ObjectStore store = Stores.openDirectory(directory, caller);
        try {
            return new BackupSource(
                    directory,
                    Optional.of(url.path().substring(directory.path().length())).filter(key -> !key.isEmpty()),
                    request,
                    keys,
                    store);
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    static Manifest manifest(CatalogueEntry entry) {
        return entry.state().readManifest().orElseThrow();
    }

    List<ClusterSituation.Membership> memberships() {
        return restorable()
                .map(BackupSource::manifest)
                .map(manifest ->
                        new ClusterSituation.Membership(manifest.snapshot().bootRevision(), Peer.voters(manifest)))
                .toList();
    }

    private Stream<CatalogueEntry> restorable() {
        return catalogue.entries().stream().filter(CatalogueEntry::restorable);
    }

    /** Returns the distribution that the newest manifests name. */
    Optional<Distribution> distribution() {
        return restorable()
                .flatMap(entry -> manifest(entry).controlPlane().stream())
                .findFirst()
                .flatMap(plane -> Distribution.named(plane.distribution()));
    }

    /** Returns the backups that have a node's files, newest first. */
    List<CatalogueEntry> withFiles() {
        return restorable().filter(CatalogueEntry::hasFiles).toList();
    }

    /** A backup to restore, and the point up to which later changes are applied to it. */
    record Choice(CatalogueEntry entry, Optional<LogPoint> point) {
        long revision() {
            return point.map(at -> at.plan().revision())
                    .orElse(manifest(entry).snapshot().bootRevision());
        }

        long highestRevision() {
            return point.map(at -> at.plan().highestRevision()).orElse(revision());
        }
    }

    /** Finds what the request asks for. In a bucket, the log of any node may have a point in time. */
    Choice choose(Caller caller) throws IOException, CommandFailedException {
        String below = named.orElse("");
        List<ObjectPrefix> logged = catalogue.logs().stream()
                .filter(prefix -> prefix.value().startsWith(below))
                .toList();
        if (request.point().isEmpty()) {
            CatalogueEntry backup = chosen();
            if (logged.contains(BackupKeys.directoryOf(backup.key()))) {
                caller.note(BackupFinder.LOG_NOTE);
            }
            return new Choice(backup, Optional.empty());
        }
        if (logged.isEmpty()) {
            throw new LogException(
                    LogException.Reason.NOT_RESTORABLE,
                    directory.resolve(below)
                            + " is not a directory with a change log; pass one with --from, or restore a full backup");
        }
        RestorePoint point = request.point().get().toPoint();
        if (point instanceof RestorePoint.AtEnd) {
            // The end of an etcd that came back empty is as doubtful as its latest backup.
            CatalogueEntry _ = chosen();
        }
        var logs = new ArrayList<ChangeLog>();
        for (ObjectPrefix prefix : logged) {
            logs.add(keys.log(store, prefix));
        }
        LogPoint found = LogPoint.find(
                logs,
                restorable()
                        .filter(entry -> entry.key().value().startsWith(below))
                        .toList(),
                point,
                caller);
        return new Choice(found.plan().base(), Optional.of(found));
    }

    /** Returns the backup that the request names, or else the newest. */
    private CatalogueEntry chosen() throws IOException, CommandFailedException {
        if (named.isPresent() && !named.get().endsWith("/")) {
            return byKey(named.get());
        }
        List<CatalogueEntry> verified = catalogue.entries().stream()
                .filter(entry -> entry.verified() && entry.key().value().startsWith(named.orElse("")))
                .toList();
        catalogue.requireNewerChecked(verified.stream().findFirst(), Instant.MAX);
        if (verified.isEmpty()) {
            String untrusted = catalogue.entries().stream()
                    .filter(entry -> !entry.signatureCheck().permits())
                    .findFirst()
                    .map(entry -> ": " + entry.explanation())
                    .orElse("");
            throw Refusals.failed(
                    "SourceNotFound",
                    directory.resolve(named.orElse("")) + " contains no verified backup" + untrusted,
                    "run this on a node that has one, or pass --recovery-file or --from");
        }
        // After an undo, the backups of the undone cluster have higher revisions. Within one cluster that means an
        // empty disk.
        String cluster = manifest(verified.getFirst()).source().clusterId();
        Optional<RevisionRegression> regression = RevisionRegression.find(CatalogueEntry.summarize(verified.stream()
                .filter(entry -> manifest(entry).source().clusterId().equals(cluster))
                .toList()));
        if (regression.isPresent()) {
            throw new ErrorReport(
                            ExitCode.USAGE,
                            "BackupAmbiguous",
                            "the latest backup is ambiguous: "
                                    + regression.get().explanation(),
                            "",
                            "",
                            "for the data before that, run: rekindle node restore" + request.options() + " --from "
                                    + directory.resolve(
                                            regression.get().before().name()))
                    .asException();
        }
        return verified.getFirst();
    }

    CatalogueEntry byKey(String key) throws CommandFailedException {
        CatalogueEntry entry = catalogue.entries().stream()
                .filter(one -> one.key().value().equals(key))
                .findFirst()
                .orElseThrow(() -> Refusals.failed(
                        "SourceNotFound",
                        directory.resolve(key) + " does not exist",
                        "check the name with rekindle list; a directory's URL ends in '/'"));
        return BackupFinder.found(store, entry).entry();
    }

    String url(CatalogueEntry entry) {
        return directory.resolve(entry.key().value()).toString();
    }

    SnapshotSource source(CatalogueEntry entry, Caller caller) throws IOException {
        return TicketSource.of(
                new BackupFinder.OpenBackup(store, entry, manifest(entry), false),
                directory,
                keys.dataKey(manifest(entry)),
                caller);
    }

    /** Opens the decoded snapshot. It fails at its end if it does not match its manifest. */
    InputStream read(CatalogueEntry entry) throws IOException {
        StoredObject object = entry.object().orElseThrow();
        Optional<DataKey> key = keys.dataKey(manifest(entry));
        return Channels.newInputStream(
                Decoding.open(store.read(object.key(), object.version(), ByteRange.ALL), manifest(entry), key));
    }

    /** Verifies the snapshot, and writes it to a new file. */
    void download(CatalogueEntry entry, Path file) throws IOException, CommandFailedException {
        try {
            VerifiedDownload.download(
                    store, entry.object().orElseThrow(), manifest(entry), keys.dataKey(manifest(entry)), file);
        } catch (CheckFailedException e) {
            throw ErrorReport.of(ExitCode.SNAPSHOT, "BackupNotSound", String.valueOf(e.getMessage()))
                    .asException();
        }
    }

    /** Returns the verified files of a backup that {@linkplain CatalogueEntry#hasFiles has some}. */
    byte[] files(CatalogueEntry entry) throws IOException {
        Manifest files = manifest(entry).ofFiles().orElseThrow();
        return FilesScan.read(store, entry.files().orElseThrow(), files, keys.dataKey(files));
    }

    @Override
    public void close() {
        store.close();
    }
}
