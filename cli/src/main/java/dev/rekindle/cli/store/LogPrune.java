package dev.rekindle.cli.store;

import dev.rekindle.backup.recorder.RecorderOptions;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.LogLayout;
import dev.rekindle.repository.log.LogRetention;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/**
 * The result of shortening the change logs of a store.
 *
 * @param entries the backups, marked as the shortened logs need them
 */
record LogPrune(List<CatalogueEntry> entries, long segments, long bytes) {
    /** A running recorder stores a segment at least twice in this time. */
    private static final Duration MIN_QUIET =
            RecorderOptions.DEFAULTS.idleInterval().multipliedBy(2);

    /** Deletes the log of the store's own directory, never one below it, unless this is a dry run. */
    static LogPrune delete(ObjectStore store, Catalogue catalogue, Duration minAge, Duration skew, boolean dryRun)
            throws IOException, CommandFailedException {
        if (!catalogue.logs().isEmpty() && !catalogue.logs().contains(ObjectPrefix.ROOT)) {
            throw ErrorReport.usage(
                            store.location() + " has no change log of its own",
                            "name one etcd's directory, such as " + store.location()
                                    + catalogue.logs().getFirst())
                    .asException();
        }
        var log = new ChangeLog(store, ObjectPrefix.ROOT);
        LogLayout layout = LogLayout.outline(log).listAll();
        var plan = LogRetention.ofAll(layout);
        Instant limit =
                Instant.now().minus(Collections.max(List.of(minAge, MIN_QUIET))).minus(skew.abs());
        if (layout.modified().isAfter(limit)) {
            throw ErrorReport.usage(
                            "the change log of " + log.location() + " has grown since "
                                    + limit.truncatedTo(ChronoUnit.SECONDS),
                            "stop its recorder, and wait for --min-age, but at least " + MIN_QUIET.toMinutes()
                                    + " minutes")
                    .asException();
        }
        LogRetention.Outcome outcome = dryRun ? plan.preview(log) : plan.apply(log);
        return new LogPrune(
                catalogue.entries().stream()
                        .map(entry -> entry.directory().isEmpty() ? marked(entry, plan) : entry)
                        .toList(),
                outcome.segments(),
                outcome.bytes());
    }

    /** Shortens each log, unless this is a dry run or its backups are in doubt. */
    static LogPrune run(Repository repository, Duration window, boolean dryRun, Console console) throws IOException {
        Catalogue catalogue = repository.catalogue();
        var entries = new ArrayList<>(catalogue.entries());
        long segments = 0;
        long bytes = 0;
        for (ObjectPrefix directory : catalogue.logs()) {
            ChangeLog log = repository.log(directory);
            Predicate<CatalogueEntry> isBeside =
                    entry -> entry.directory().equals(log.directory().value());
            List<CatalogueEntry> own = entries.stream()
                    .filter(isBeside)
                    .filter(entry -> !entry.state().isUnrelated())
                    .toList();
            if (own.isEmpty()
                    || !own.getFirst().verified()
                    || own.stream().anyMatch(entry -> entry.checkFailure().isPresent())) {
                console.note("note: the change log of " + log.location()
                        + " is kept whole, because its newest backup is not verified or one could not be checked");
                continue;
            }
            LogRetention plan =
                    LogRetention.plan(new LogIndex(LogLayout.outline(log).listAll(), own), Instant.now(), window);
            LogRetention.Outcome outcome = dryRun ? plan.preview(log) : plan.apply(log);
            segments += outcome.segments();
            bytes += outcome.bytes();
            entries.replaceAll(entry -> isBeside.test(entry) ? marked(entry, plan) : entry);
        }
        return new LogPrune(entries, segments, bytes);
    }

    private static CatalogueEntry marked(CatalogueEntry entry, LogRetention plan) {
        return new CatalogueEntry(
                entry.object(),
                entry.manifest(),
                entry.signature(),
                entry.state(),
                entry.signatureCheck(),
                entry.time(),
                entry.files(),
                plan.bases().contains(entry.key()));
    }
}
