package dev.rekindle.cli.store;

import dev.rekindle.cli.snapshot.IncrementsOption;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.localize.decode.UnpackedSource;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.source.Increments;
import dev.rekindle.source.Stores;
import dev.rekindle.source.TicketSource;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for using another tool's stored snapshot, which has no manifest. */
public final class OtherToolOptions {
    @Option(
            names = "--without-manifest",
            description =
                    "Accept a snapshot from another tool, compressed or not, that has no manifest. Its integrity is verified (etcd's SHA-256, every page,"
                            + " key order), but not which cluster it came from.")
    private boolean withoutManifest;

    @Mixin
    private final IncrementsOption increments = new IncrementsOption();

    /** Returns the options for etcd-druid's delta snapshots. */
    public Increments increments() {
        return increments.choice();
    }

    /**
     * Returns the snapshot if {@code --without-manifest} is set and the object really has no manifest.
     *
     * @throws CommandFailedException if the URL is a directory, a signature is required or later delta snapshots exist
     */
    public Optional<SnapshotSource> find(StoreUrl url, TrustOptions trust, Console console)
            throws CommandFailedException, IOException {
        if (!withoutManifest) {
            return Optional.empty();
        }
        if (url.isDirectory()) {
            throw ErrorReport.usage(
                            "--without-manifest requires a single object, but " + url + " is a directory",
                            "specify the object; rekindle list shows the directory's contents")
                    .asException();
        }
        StoreUrl.Opened opened = Stores.openObject(url, console);
        try (ObjectStore store = opened.store()) {
            Optional<StoredObject> object = new CatalogueReader(store, Optional.empty())
                    .readOne(opened.key())
                    .filter(entry -> entry.manifest().isEmpty())
                    .flatMap(entry -> entry.object());
            if (object.isEmpty()) {
                return Optional.empty();
            }
            if (trust.given()) {
                throw ErrorReport.usage(
                                url + " has no manifest, so there is no signature for --verify-key to check",
                                "omit --verify-key if you trust everyone with write access to the store")
                        .asException();
            }
            increments().requireNone(store, opened.key());
            return Optional.of(UnpackedSource.of(TicketSource.stored(store, object.get(), url, console)));
        }
    }
}
