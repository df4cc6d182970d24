package dev.rekindle.source;

import dev.rekindle.common.text.TimeParser;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.history.BackupSummary;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.ReplayPlan;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.replay.SnapshotBuilder;
import dev.rekindle.source.failure.CommandFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A point in time that was found in a change log, whose store is open. */
public record LogPoint(ChangeLog log, ReplayPlan plan) implements Replay {
    /** Returns the directory that has the log. If there is none, it is the catalogue's own, whose log is empty. */
    public static ObjectPrefix onlyLog(Catalogue catalogue) throws LogException {
        List<ObjectPrefix> logs = catalogue.logs();
        if (logs.isEmpty() || logs.contains(catalogue.prefix())) {
            return catalogue.prefix();
        }
        if (logs.size() > 1) {
            throw ambiguous(logs.stream().map(directory -> catalogue.location() + directory));
        }
        return logs.getFirst();
    }

    /**
     * Finds a point in the log that comes closest to it, and shows the warnings.
     *
     * @param logs at least one; those that the members of one etcd have recorded
     */
    public static LogPoint find(List<ChangeLog> logs, List<CatalogueEntry> entries, RestorePoint point, Caller caller)
            throws IOException {
        var found = new ArrayList<LogPoint>();
        for (ChangeLog log : logs) {
            try {
                found.add(new LogPoint(log, LogIndex.of(log, entries).resolve(point)));
            } catch (LogException e) {
                if (e.reason() != LogException.Reason.NOT_RESTORABLE
                        || (found.isEmpty() && log.equals(logs.getLast()))) {
                    throw e;
                }
                caller.note("warning: skipped " + log.location() + ": " + e.getMessage());
            }
        }
        LogPoint best = Collections.max(found, Comparator.comparing(each -> each.plan.time()));
        if (point instanceof RestorePoint.AtEnd) {
            best.requireNoNewerElsewhere(entries);
        } else if (found.stream().anyMatch(each -> !each.clusterId().equals(best.clusterId()))) {
            throw ambiguous(found.stream().map(each -> each.log.location()));
        }
        best.plan.warnings().forEach(warning -> caller.note("warning: " + warning));
        return best;
    }

    /** The log of a member that left long ago must not pass for the newest data. */
    private void requireNoNewerElsewhere(List<CatalogueEntry> entries) throws LogException {
        List<CatalogueEntry> elsewhere = entries.stream()
                .filter(entry -> !entry.directory().equals(log.directory().value()))
                .toList();
        for (BackupSummary backup : CatalogueEntry.summarize(elsewhere)) {
            if (backup.started().isAfter(plan.time()) && backup.revision() != plan.revision()) {
                throw new LogException(
                        LogException.Reason.NOT_RESTORABLE,
                        "the changes in " + log.location() + " end before the backup " + backup.name()
                                + "; restore that backup, or a time");
            }
        }
    }

    private String clusterId() {
        return plan.manifest().source().clusterId();
    }

    private static LogException ambiguous(Stream<String> directories) {
        return new LogException(
                LogException.Reason.AMBIGUOUS,
                "there are several change logs; name one directory: " + directories.collect(Collectors.joining(", ")));
    }

    /** Names revision, time and base. */
    public String describe() {
        return "revision " + plan.revision() + ", the state at " + TimeParser.echo(plan.time(), ZoneId.systemDefault())
                + ", from " + log.store().location() + plan.base().key() + " and the changes after it";
    }

    @Override
    public BuiltSnapshot build(Path file) throws IOException, CommandFailedException {
        Replay.requireRoom(file, SnapshotBuilder.scratchBytes(log, plan));
        return new BuiltSnapshot(
                SnapshotBuilder.build(log, plan, file.toAbsolutePath().resolveSibling(""), file), Optional.of(plan), "", List.of());
    }
}
