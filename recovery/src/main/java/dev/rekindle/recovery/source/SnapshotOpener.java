package dev.rekindle.recovery.source;

import dev.rekindle.common.text.ByteSize;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.common.text.TimeParser;
import dev.rekindle.drill.check.CheckFailedException;
import dev.rekindle.localize.decode.UnpackedSource;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.source.FileSource;
import dev.rekindle.localize.source.HttpSource;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.node.controlplane.EncryptionConfig;
import dev.rekindle.node.controlplane.FileArchive;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.encoding.DataKey;
import dev.rekindle.repository.encoding.EncodingException;
import dev.rekindle.repository.log.ReplayPlan;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.verify.FilesScan;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.ScanProgress;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.snapshot.SnapshotScanner;
import dev.rekindle.snapshot.TrailerPolicy;
import dev.rekindle.snapshot.packed.UnpackedStream;
import dev.rekindle.source.BackupFinder;
import dev.rekindle.source.Caller;
import dev.rekindle.source.Increments;
import dev.rekindle.source.KeyFiles;
import dev.rekindle.source.LogPoint;
import dev.rekindle.source.Replay;
import dev.rekindle.source.ScratchSpace;
import dev.rekindle.source.Stores;
import dev.rekindle.source.TicketSource;
import dev.rekindle.source.VerifiedDownload;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Opens each kind of source.
 *
 * @param options returns the flags that select a path or URL
 */
record SnapshotOpener(
        KeyFiles keys,
        Optional<RestorePoint> point,
        Increments increments,
        ScratchSpace scratch,
        UnaryOperator<String> options,
        Caller caller) {
    /** Collects no rows, to save memory. A member's db has no trailer, and a manifest's SHA-256 covers it. */
    private static final ScanOptions SCAN = ScanOptions.snapshot().trailer(TrailerPolicy.OPTIONAL);

    OpenedSnapshot open(String source, boolean isDirectory)
            throws IOException, CommandFailedException, CheckFailedException, RestoreException, InterruptedException {
        Optional<Replay> druid =
                increments.replay(source, point, keys.verifier().isPresent(), caller);
        if (druid.isPresent()) {
            String name = StoreUrl.isStoreUrl(source) ? Stores.parse(source).toString() : source;
            SnapshotFile file = scratch.build(druid.get());
            return new OpenedSnapshot(
                    file,
                    name + " with its increments up to revision " + file.revision(),
                    options.apply(name) + " --at-revision " + file.revision(),
                    EncryptionConfig.none());
        }
        if (Stores.isHttp(source)) {
            HttpSource http = Stores.http(source);
            return withoutManifest(http.describe(), http, Optional.empty());
        }
        StoreUrl url = source.contains("://")
                ? locate(source)
                : Stores.urlOf(Path.of(source).toRealPath());
        if (isDirectory || url.isDirectory()) {
            return directory(url.resolve(""));
        }
        Optional<Path> local = local(url);
        if (local.isPresent() && !hasManifest(local.get())) {
            increments.requireNone(local.get());
            return withoutManifest(local.get().toString(), new FileSource(local.get()), local);
        }
        return object(url);
    }

    /** Adds the recovery file's parameters, such as the endpoint, to a URL within its location. */
    private StoreUrl locate(String source) throws CommandFailedException {
        StoreUrl url = Stores.parse(source);
        if (keys.recovery().isEmpty()) {
            return url;
        }
        StoreUrl home = Stores.parse(keys.recovery().get().location()).resolve("");
        return Stores.inherits(source, home)
                ? new StoreUrl(url.scheme(), url.bucket(), url.path(), home.parameters())
                : url;
    }

    private static Optional<Path> local(StoreUrl url) {
        return url.scheme() == StoreUrl.Scheme.FILE ? Optional.of(url.localPath()) : Optional.empty();
    }

    private static boolean hasManifest(Path file) {
        try {
            return BackupKeys.manifestsOf(new ObjectKey(String.valueOf(file.getFileName()))).stream()
                    .anyMatch(key -> Files.exists(file.resolveSibling(key.name()), LinkOption.NOFOLLOW_LINKS));
        } catch (IllegalArgumentException _) {
            return false; // no backup can have this name
        }
    }

    private OpenedSnapshot object(StoreUrl url)
            throws IOException, CommandFailedException, CheckFailedException, RestoreException, InterruptedException {
        StoreUrl.Opened opened = Stores.openObject(url, caller);
        try (ObjectStore store = opened.store()) {
            Optional<CatalogueEntry> entry = new CatalogueReader(store, keys.verifier()).readOne(opened.key());
            if (entry.isPresent()) {
                if (entry.get().manifest().isEmpty() && entry.get().object().isPresent()) {
                    increments.requireNone(store, opened.key());
                    return withoutManifest(
                            url.toString(),
                            TicketSource.stored(store, entry.get().object().get(), url, caller),
                            local(url));
                }
                requireNoPoint();
                return backup(BackupFinder.found(store, entry.get()), url, "");
            }
        }
        // As with restore --latest, a directory needs no final slash.
        return directory(url.resolve(""));
    }

    private OpenedSnapshot directory(StoreUrl url)
            throws IOException, CommandFailedException, CheckFailedException, RestoreException, InterruptedException {
        try (ObjectStore store = Stores.openDirectory(url, caller)) {
            var search = new DirectorySearch(
                    url, new CatalogueReader(store, keys.verifier()).read(ObjectPrefix.ROOT), point, caller);
            Optional<LogPoint> logged = search.inLog(store, keys);
            if (logged.isEmpty()) {
                CatalogueEntry entry = search.fullBackup();
                return backup(
                        BackupFinder.found(store, entry),
                        url.resolve(entry.key().value()),
                        search.age(entry));
            }
            ReplayPlan plan = logged.get().plan();
            EncryptionConfig encryption = encryptionConfig(store, plan.base());
            caller.note("building revision " + plan.revision());
            return new OpenedSnapshot(
                    scratch.build(logged.get()),
                    logged.get().describe(),
                    options.apply(url.resolve(plan.base().directory()).toString()) + " --at-revision " + plan.revision()
                            + " --timeline " + ShellWord.quote(plan.timeline()),
                    encryption);
        }
    }

    private OpenedSnapshot backup(BackupFinder.OpenBackup found, StoreUrl url, String age)
            throws IOException, CommandFailedException, CheckFailedException, RestoreException, InterruptedException {
        Manifest manifest = found.manifest();
        SnapshotSource source = TicketSource.of(found, url, keys.dataKey(manifest), caller);
        EncryptionConfig encryption = encryptionConfig(found.store(), found.entry());
        if (found.entry().isWithoutQuorum()) {
            caller.note("note: the backup is " + found.entry().explanation());
        }
        caller.note("verifying " + url + " (" + ByteSize.of(manifest.plain().size()) + ")");
        SnapshotFile file = read(
                source,
                local(url).filter(_ -> manifest.encoding().isEmpty()),
                manifest.plain().size(),
                report -> VerifiedDownload.requireMatch(url.toString(), manifest, report));
        return new OpenedSnapshot(
                file,
                url + ", revision " + file.revision() + ", taken "
                        + TimeParser.echo(DirectorySearch.taken(found.entry()), ZoneId.systemDefault()) + age,
                options.apply(url.toString()),
                encryption);
    }

    private OpenedSnapshot withoutManifest(String name, SnapshotSource stored, Optional<Path> local)
            throws IOException, CommandFailedException, CheckFailedException, RestoreException, InterruptedException {
        requireNoPoint();
        if (keys.verifier().isPresent()) {
            throw ErrorReport.usage(
                            name + " has no manifest, so there is no signature to check",
                            "put its manifest and signature beside it in a directory, or omit --verify-key and --recovery-file if you trust it")
                    .asException();
        }
        if (name.endsWith(".enc")) {
            throw ErrorReport.usage(name + " cannot be decrypted without its manifest", "put both in one directory")
                    .asException();
        }
        SnapshotFile file = read(
                UnpackedSource.of(stored),
                local.isPresent() && isPlain(local.get()) ? local : Optional.empty(),
                0,
                report -> {
                    if (report.size() % report.pageSize() == 0) {
                        caller.note(
                                "warning: " + name
                                        + " has no SHA-256, like a member's db: its structure is valid, but damage within a value would go unnoticed");
                    }
                });
        return new OpenedSnapshot(
                file,
                name + ", revision " + file.revision() + " (no manifest tells its time and cluster)",
                options.apply(name),
                EncryptionConfig.none());
    }

    private static boolean isPlain(Path file) throws IOException {
        return Files.isRegularFile(file) && UnpackedStream.isPlain(file);
    }

    private interface Check {
        void verify(SnapshotReport report) throws CheckFailedException;
    }

    /** Verifies a plain file where it is, and anything else while it is copied. The size is 0 if unknown. */
    private SnapshotFile read(SnapshotSource source, Optional<Path> plain, long size, Check check)
            throws IOException, CommandFailedException, CheckFailedException, RestoreException, InterruptedException {
        var scanner = new SnapshotScanner(SCAN);
        SnapshotFile file = plain.isPresent() ? SnapshotFile.open(plain.get()) : scratch.copy(source, size, scanner);
        try {
            check.verify(plain.isPresent() ? file.scan(SCAN, ScanProgress.SILENT) : scanner.finish());
            return file;
        } catch (IOException | CheckFailedException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Damaged files must not keep anyone from the snapshot, whose keys can also be given by hand. */
    private EncryptionConfig encryptionConfig(ObjectStore store, CatalogueEntry entry) throws IOException {
        Optional<String> defect = entry.filesDefect();
        if (entry.hasFiles()) {
            Manifest files =
                    entry.state().readManifest().flatMap(Manifest::ofFiles).orElseThrow();
            Optional<DataKey> key = keys.dataKey(files);
            try {
                return EncryptionConfig.in(
                        FileArchive.parse(FilesScan.read(store, entry.files().orElseThrow(), files, key)));
            } catch (EncodingException e) {
                defect = Optional.of(String.valueOf(e.getMessage()));
            }
        }
        defect.ifPresent(why -> caller.note("warning: the backup gives no EncryptionConfiguration: " + why));
        return EncryptionConfig.none();
    }

    private void requireNoPoint() throws CommandFailedException {
        if (point.isPresent()) {
            throw ErrorReport.usage(
                            "a point in time selects its own backup",
                            "pass the directory with --from, or add --replay-increments for etcd-druid")
                    .asException();
        }
    }
}
