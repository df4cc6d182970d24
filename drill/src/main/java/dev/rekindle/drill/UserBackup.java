package dev.rekindle.drill;

import dev.rekindle.drill.check.DrillStep;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.node.controlplane.FileArchive;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.encoding.DataKey;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.verify.FilesScan;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.source.BackupFinder;
import dev.rekindle.source.Caller;
import dev.rekindle.source.KeyFiles;
import dev.rekindle.source.TicketSource;
import dev.rekindle.source.VerifiedDownload;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A user's backup in a store, which is only read. The drill keeps a decoded copy in its working directory. */
public final class UserBackup implements UserSnapshot {
    private final StoreUrl url;
    private final KeyFiles keys;
    private final Path copy;
    private final Caller caller;

    private Optional<BackupFinder.OpenBackup> found = Optional.empty();
    private Optional<DataKey> key = Optional.empty();

    /**
     * @param url a backup, or a directory whose newest backup is used
     * @param dir the drill's working directory
     */
    public UserBackup(StoreUrl url, KeyFiles keys, Path dir, Caller caller) {
        this.url = url;
        this.keys = keys;
        this.copy = dir.resolve("copy.db");
        this.caller = caller;
    }

    @Override
    public String subject() {
        return (url.isDirectory() ? "the newest backup in " : "the backup ") + url;
    }

    @Override
    public List<DrillStep> lookupSteps() {
        String claim = url.isDirectory()
                ? "the newest verified backup is found"
                : "the backup is found and has a valid manifest";
        return List.of(new DrillStep(claim, this::find));
    }

    private List<Fact> find() throws Exception {
        BackupFinder.OpenBackup backup = BackupFinder.find(url, keys.verifier(), caller);
        found = Optional.of(backup);
        key = keys.dataKey(backup.manifest());
        return List.of(
                new Fact("key", backup.key().value()),
                new Fact("taken", backup.entry().time().toString()));
    }

    @Override
    public String scanClaim() {
        return "every byte is read, verified and compared with the manifest";
    }

    @Override
    public SnapshotReport scan() throws Exception {
        return VerifiedDownload.download(found().store(), object(), found().manifest(), key, copy);
    }

    @Override
    public Path file() {
        return copy;
    }

    @Override
    public String restoreClaim() {
        return "it is restored directly from the store, with range requests and a ticket";
    }

    @Override
    public RestoreInput restoreInput() throws Exception {
        return new RestoreInput(
                TicketSource.of(found(), url, key, caller), TicketSource.expectations(found().manifest()));
    }

    @Override
    public List<Fact> identity() {
        return List.of(
                new Fact("object", found().store().location() + object().key()),
                new Fact("version", object().version().value()));
    }

    /** Returns the backup, once it is found. */
    public Optional<BackupFinder.OpenBackup> backup() {
        return found;
    }

    FileArchive files() throws IOException {
        Manifest files = found().manifest().ofFiles().orElseThrow();
        return FileArchive.parse(
                FilesScan.read(found().store(), found().entry().files().orElseThrow(), files, keys.dataKey(files)));
    }

    private BackupFinder.OpenBackup found() {
        return found.orElseThrow();
    }

    private StoredObject object() {
        return found().entry().object().orElseThrow();
    }

    @Override
    public void close() {
        found.ifPresent(BackupFinder.OpenBackup::close);
    }
}
