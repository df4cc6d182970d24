package dev.rekindle.source;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.history.AlternatingClusters;
import dev.rekindle.repository.history.BackupSummary;
import dev.rekindle.repository.history.RevisionRegression;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.repository.manifest.SignatureCheck;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Finds a restorable backup in a store. */
public final class BackupFinder {
    /** Tells a user who restores the newest full backup about the change log beside it. */
    public static final String LOG_NOTE =
            "note: the change log beside this backup was not read, and may have newer changes; to restore those too, add --at end or --at TIME";

    private BackupFinder() {}

    /**
     * A backup and its open store. Closing it closes the store.
     *
     * @param hasLog whether a change log was seen beside it; a backup that is named is found without a listing
     */
    public record OpenBackup(ObjectStore store, CatalogueEntry entry, Manifest manifest, boolean hasLog)
            implements AutoCloseable {
        /** Returns the object's key, relative to the store. */
        public ObjectKey key() {
            return entry.key();
        }

        @Override
        public void close() {
            store.close();
        }
    }

    /**
     * Finds the backup at a URL, or the newest verified one if the URL is a directory.
     *
     * @param verifier checks signatures; if empty, they are ignored
     * @throws CommandFailedException if there is no backup or it cannot be trusted
     * @throws IOException if the store fails
     */
    public static OpenBackup find(StoreUrl url, Optional<ManifestVerifier> verifier, Caller caller)
            throws CommandFailedException, IOException {
        return url.isDirectory() ? newest(url, verifier, caller) : named(url, verifier, caller);
    }

    /** Finds the newest verified backup in a directory. */
    public static OpenBackup newest(StoreUrl url, Optional<ManifestVerifier> verifier, Caller caller)
            throws CommandFailedException, IOException {
        ObjectStore store = Stores.openDirectory(url, caller);
        try {
            var catalogue = new CatalogueReader(store, verifier).read(ObjectPrefix.ROOT);
            CatalogueEntry entry = latest(url, catalogue, caller);
            return new OpenBackup(
                    store,
                    entry,
                    entry.state().readManifest().orElseThrow(),
                    catalogue.logs().contains(BackupKeys.directoryOf(entry.key())));
        } catch (CommandFailedException | IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /** Returns the newest verified backup, unless it may not have the newest data. */
    public static CatalogueEntry latest(StoreUrl url, Catalogue catalogue, Caller caller)
            throws CommandFailedException, IOException {
        catalogue.links().stream()
                .filter(link -> link.endsWith("/"))
                .forEach(link -> caller.note("note: skipped " + link + ", which is a symbolic link to a directory"));
        catalogue.requireNewerChecked(catalogue.newestVerified(), Instant.MAX);
        CatalogueEntry entry = catalogue
                .newestVerified()
                .orElseThrow(() -> missing(
                                url + " contains no verified backup",
                                "run rekindle list with the same URL to see its contents")
                        .asException());
        List<BackupSummary> taken = CatalogueEntry.summarize(catalogue.entries());
        Optional<String> ambiguity = AlternatingClusters.ofNewest(taken)
                .map(AlternatingClusters::explanation)
                .or(() -> RevisionRegression.find(taken).map(RevisionRegression::explanation));
        if (ambiguity.isPresent()) {
            throw ambiguous(url, ambiguity.get()).asException();
        }
        catalogue.entries().stream()
                .takeWhile(newer -> !newer.equals(entry))
                .filter(newer -> !newer.state().isUnrelated())
                .forEach(newer ->
                        caller.note("note: skipped " + newer.key() + ", which is newer: " + newer.explanation()));
        return entry;
    }

    private static OpenBackup named(StoreUrl url, Optional<ManifestVerifier> verifier, Caller caller)
            throws CommandFailedException, IOException {
        StoreUrl.Opened opened = Stores.openObject(url, caller);
        ObjectStore store = opened.store();
        try {
            Optional<CatalogueEntry> entry = new CatalogueReader(store, verifier).readOne(opened.key());
            if (entry.isEmpty() && BackupKeys.isManifest(opened.key())) {
                throw missing(url + " is a manifest, not a backup", "specify the backup object next to it")
                        .asException();
            }
            if (entry.isEmpty()) {
                throw missing(url + " does not exist", "check the name; a directory's URL ends in '/'")
                        .asException();
            }
            return found(store, entry.get());
        } catch (CommandFailedException | IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /** Returns the entry as a backup, or says why it cannot be restored. */
    public static OpenBackup found(ObjectStore store, CatalogueEntry entry) throws CommandFailedException {
        if (entry.restorable() && entry.state() instanceof BackupState.Complete(Manifest manifest)) {
            return new OpenBackup(store, entry, manifest, false);
        }
        if (entry.object().isPresent() && entry.manifest().isEmpty()) {
            throw new ErrorReport(
                            ExitCode.SNAPSHOT,
                            "BackupNotVerified",
                            store.location() + entry.key() + " has no manifest to verify it against: "
                                    + entry.explanation(),
                            "",
                            "",
                            "if another tool created it, pass --without-manifest, or restore it as a file with rekindle snapshot restore")
                    .asException();
        }
        throw new ErrorReport(
                        ExitCode.SNAPSHOT,
                        "BackupNotVerified",
                        store.location() + entry.key() + " cannot be trusted: " + entry.explanation(),
                        "",
                        "",
                        entry.signatureCheck() instanceof SignatureCheck.BadSignature
                                ? "check that --verify-key matches the key that signs your backups; rekindle list --verify-key shows the trusted ones"
                                : "restore from another backup: rekindle list shows which are complete")
                .asException();
    }

    private static ErrorReport ambiguous(StoreUrl url, String ambiguity) {
        return new ErrorReport(
                ExitCode.USAGE,
                "BackupAmbiguous",
                "the latest backup in " + url + " is ambiguous: " + ambiguity,
                "",
                "",
                "specify the backup or its directory (see rekindle list), and use a separate directory for each cluster");
    }

    private static ErrorReport missing(String what, String next) {
        return new ErrorReport(ExitCode.ENVIRONMENT, "SourceNotFound", what, "", "", next);
    }
}
