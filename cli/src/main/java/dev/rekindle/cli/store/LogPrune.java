package dev.rekindle.cli.store;

import dev.rekindle.backup.catalogue.Catalogue;
import dev.rekindle.backup.catalogue.CatalogueEntry;
import dev.rekindle.backup.log.ChangeLog;
import dev.rekindle.backup.log.ListedSegment;
import dev.rekindle.backup.log.LogIndex;
import dev.rekindle.backup.log.LogRetention;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The result of shortening the change logs of a store.
 *
 * @param entries the backups, marked as the shortened logs need them
 */
record LogPrune(List<CatalogueEntry> entries, List<ListedSegment> expired) {
    /** Shortens each log, unless this is a dry run or its backups are in doubt. */
    static LogPrune run(
            ObjectStore store,
            TrustOptions trust,
            Catalogue catalogue,
            Duration window,
            boolean dryRun,
            Console console)
            throws IOException {
        var entries = new ArrayList<>(catalogue.entries());
        var expired = new ArrayList<ListedSegment>();
        for (ObjectPrefix directory : catalogue.logs()) {
            var log = new ChangeLog(store, directory, trust.verifier(), List.of());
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
            LogRetention plan = LogRetention.plan(LogIndex.of(log, own), Instant.now(), window);
            if (!dryRun) {
                plan.apply(log);
            }
            expired.addAll(plan.expired());
            entries.replaceAll(entry -> isBeside.test(entry)
                    ? new CatalogueEntry(
                            entry.object(),
                            entry.manifest(),
                            entry.signature(),
                            entry.state(),
                            entry.signatureCheck(),
                            entry.time(),
                            entry.files(),
                            plan.bases().contains(entry.key()))
                    : entry);
        }
        return new LogPrune(entries, expired);
    }

    long bytes() {
        return expired.stream().mapToLong(segment -> segment.object().size()).sum();
    }
}
