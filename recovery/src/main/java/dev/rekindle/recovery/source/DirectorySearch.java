package dev.rekindle.recovery.source;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.source.BackupFinder;
import dev.rekindle.source.Caller;
import dev.rekindle.source.KeyFiles;
import dev.rekindle.source.LogPoint;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds a point in the change logs of a directory, or else the full backup that stands in for it. */
record DirectorySearch(StoreUrl url, Catalogue catalogue, Optional<RestorePoint> point, Caller caller) {
    /** Returns empty if a full backup is to be used. */
    Optional<LogPoint> inLog(ObjectStore store, KeyFiles keys) throws IOException, CommandFailedException {
        if (point.isEmpty()) {
            if (!catalogue.logs().isEmpty()) {
                caller.note(BackupFinder.LOG_NOTE);
            }
            return Optional.empty();
        }
        if (catalogue.logs().isEmpty() && !(point.get() instanceof RestorePoint.AtRevision)) {
            caller.note("note: " + url + " has no change log, so the last full backup up to that time is used");
            return Optional.empty();
        }
        if (point.get() instanceof RestorePoint.AtEnd) {
            // The end of an etcd that came back empty is as doubtful as its latest backup.
            CatalogueEntry _ = fullBackup();
        }
        boolean ofNodes = catalogue.logs().size() > 1
                && catalogue
                        .newestVerified()
                        .flatMap(DirectorySearch::controlPlaneId)
                        .isPresent();
        var logs = new ArrayList<ChangeLog>();
        for (ObjectPrefix directory : ofNodes ? catalogue.logs() : List.of(LogPoint.onlyLog(catalogue))) {
            logs.add(keys.log(store, directory));
        }
        try {
            return Optional.of(LogPoint.find(logs, catalogue.entries(), point.get(), caller));
        } catch (LogException e) {
            if (e.reason() != LogException.Reason.NOT_RESTORABLE || time().isEmpty()) {
                throw e;
            }
            caller.note("warning: the change log does not cover that time, so the last full backup up to it is used ("
                    + e.getMessage() + ")");
            return Optional.empty();
        }
    }

    /** Returns the backup that was the latest at the time. */
    CatalogueEntry fullBackup() throws IOException, CommandFailedException {
        Instant limit = time().orElse(Instant.MAX);
        Catalogue then = filter(catalogue, entry -> !taken(entry).isAfter(limit));
        if (then.newestVerified().isEmpty() && catalogue.newestVerified().isPresent()) {
            then.requireNewerChecked(Optional.empty(), limit);
            throw ErrorReport.of(
                            ExitCode.ENVIRONMENT,
                            Reason.SOURCE_NOT_FOUND.toString(),
                            url + " has no verified backup from " + limit + " or earlier; for the oldest, pass --at "
                                    + taken(filter(catalogue, CatalogueEntry::verified)
                                            .entries()
                                            .getLast()))
                    .asException();
        }
        // After rekindle node undo, a node's directory also has backups of the undone cluster.
        Optional<String> cluster = then.newestVerified().flatMap(DirectorySearch::controlPlaneId);
        Set<String> nodes = then.entries().stream()
                .filter(entry -> cluster.isPresent() && controlPlaneId(entry).equals(cluster))
                .map(CatalogueEntry::directory)
                .collect(Collectors.toSet());
        return BackupFinder.latest(
                url,
                filter(
                        then,
                        entry -> !entry.verified()
                                || !nodes.contains(entry.directory())
                                || controlPlaneId(entry).equals(cluster)),
                caller);
    }

    /** Returns a clause that says how much older the backup is than what was asked for. */
    String age(CatalogueEntry entry) {
        Duration age =
                Duration.between(taken(entry), time().orElseGet(Instant::now)).truncatedTo(ChronoUnit.SECONDS);
        return age.isNegative()
                ? ""
                : ", " + age.toString().substring("PT".length()).toLowerCase(Locale.ROOT)
                        + (time().isPresent() ? " before the time asked for" : " ago");
    }

    /** Drops the fraction, so that a time that was shown selects its backup. */
    static Instant taken(CatalogueEntry entry) {
        return entry.time().truncatedTo(ChronoUnit.SECONDS);
    }

    private Optional<Instant> time() {
        return point.flatMap(
                at -> at instanceof RestorePoint.AtTime(Instant time) ? Optional.of(time) : Optional.empty());
    }

    private static Optional<String> controlPlaneId(CatalogueEntry entry) {
        return entry.state()
                .readManifest()
                .filter(manifest -> manifest.controlPlane().isPresent())
                .map(manifest -> manifest.source().clusterId());
    }

    private static Catalogue filter(Catalogue all, Predicate<CatalogueEntry> kept) {
        return new Catalogue(
                all.location(),
                all.prefix(),
                all.entries().stream().filter(kept).toList(),
                all.unnameable(),
                all.links(),
                all.logs(),
                all.history());
    }
}
