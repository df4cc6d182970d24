package dev.rekindle.salvage;

import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.repository.select.RefusalException;
import dev.rekindle.repository.select.Rule;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.salvage.base.BaseLink;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.source.ScratchSpace;
import dev.rekindle.source.SelectedSnapshot;
import dev.rekindle.source.Source;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.flags.IncrementFlags;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The backups that may serve as a base. None is read before it is needed.
 *
 * @param unusable those that are incomplete, or lack a trusted signature
 */
public record Backups(List<Backup> newestFirst, List<CatalogueEntry> unusable, Optional<Source> source) {
    public static final Backups NONE = new Backups(List.of(), List.of(), Optional.empty());

    /** Verifies a backup and opens it. */
    public interface Opener {
        SnapshotFile open() throws IOException, CommandFailedException, RestoreException, InterruptedException;
    }

    /** One backup. The snapshot of another tool has no manifest. */
    public record Backup(String name, Optional<Manifest> manifest, Opener opener) {}

    /** Lists a directory of backups, or takes the one backup or snapshot that a source names. */
    public static Backups in(Source source, ScratchSpace scratch)
            throws IOException, CommandFailedException, RestoreException {
        if (!source.place().isDirectory()) {
            SelectedSnapshot named = source.select(Selector.LATEST, Set.of(), new IncrementFlags().choice(), true);
            String name = named.chosen().isPresent() ? source.place().toString() : named.describe();
            return new Backups(
                    List.of(new Backup(name, named.chosen().map(Chosen::manifest), () -> named.open(scratch))),
                    List.of(),
                    Optional.empty());
        }
        var backups = new ArrayList<Backup>();
        var unusable = new ArrayList<CatalogueEntry>();
        for (CatalogueEntry entry : source.repository().catalogue().entries()) {
            // The WAL itself shows whether a backup is of its history, so one without a quorum serves too.
            if (entry.restorable()) {
                backups.add(new Backup(
                        source.root().resolve(entry.key().value()).toString(),
                        entry.state().readManifest(),
                        () -> source.select(new Selector.Named(entry.key()), Set.of())
                                .open(scratch)));
            } else if (entry.manifest().isPresent()) {
                unusable.add(entry);
            }
        }
        return new Backups(backups, unusable, Optional.of(source));
    }

    /** Says how to restore the newest stored state of this cluster, if it is later than a revision. */
    Optional<String> newerThan(long revision, BaseLink.Origin origin) throws IOException, CommandFailedException {
        if (source.isEmpty()) {
            return newerBackup(revision, origin);
        }
        try {
            Chosen end = source.get()
                    .repository()
                    .resolve(new Selector.At(new RestorePoint.AtEnd()), Set.of(Rule.FALL_BACK));
            if (end.revision() <= revision || !BaseLink.isOfCluster(end.manifest(), origin)) {
                return Optional.empty();
            }
            return Optional.of((end.replay().isPresent() ? "the change log" : "a backup") + " reaches revision "
                    + end.revision() + ", and so loses least: restore with --from "
                    + (end.replay().isPresent()
                            ? source.get().argument(end.backup().directory()) + " --at end"
                            : source.get().argument(end.backup().key().value())));
        } catch (RefusalException _) {
            return newerBackup(revision, origin);
        }
    }

    /** Serves for a named backup, and for a directory whose history is not clear. */
    private Optional<String> newerBackup(long revision, BaseLink.Origin origin) {
        for (Backup backup : newestFirst) {
            if (backup.manifest()
                    .filter(each -> BaseLink.isOfCluster(each, origin))
                    .isPresent()) {
                long stored = backup.manifest().orElseThrow().snapshot().bootRevision();
                return Optional.of("a backup reaches revision " + stored + ", and so loses least: restore "
                                + backup.name())
                        .filter(_ -> stored > revision);
            }
        }
        return Optional.empty();
    }
}
