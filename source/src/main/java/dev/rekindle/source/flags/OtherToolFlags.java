package dev.rekindle.source.flags;

import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.source.Increments;
import dev.rekindle.source.Place;
import dev.rekindle.source.SelectedSnapshot;
import dev.rekindle.source.Source;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags for another tool's snapshot, which has no manifest. */
public final class OtherToolFlags {
    @Option(
            names = "--without-manifest",
            description =
                    "Accept a stored snapshot from another tool, compressed or not, that has no manifest. Its integrity is verified (etcd's SHA-256, every page,"
                            + " key order), but not which cluster it came from.")
    private boolean withoutManifest;

    @Mixin
    private final IncrementFlags increments = new IncrementFlags();

    public Increments increments() {
        return increments.choice();
    }

    /** Returns whether {@link #select} can only yield a backup with a manifest, or a refusal of one. */
    public boolean selectsBackup(Source source) throws IOException, CommandFailedException {
        Place place = source.place();
        if (increments().replayed()) {
            return false;
        }
        if (place.isDirectory()) {
            return !withoutManifest;
        }
        return (place.isStored() && !withoutManifest)
                || ((place.isStored()
                                || place.file().filter(Source::hasManifest).isPresent())
                        && source.entry()
                                .filter(entry -> entry.manifest().isEmpty())
                                .isEmpty());
    }

    /** Selects a snapshot of any tool, as far as these flags allow. */
    public SelectedSnapshot select(Source source, Selector selector)
            throws IOException, CommandFailedException, RestoreException {
        if (withoutManifest && source.place().isDirectory()) {
            throw ErrorReport.usage(
                            "--without-manifest requires a single object, but " + source.place() + " is a directory",
                            "specify the object; rekindle list shows the directory's contents")
                    .asException();
        }
        return source.select(selector, Set.of(), increments.choice(), withoutManifest);
    }
}
