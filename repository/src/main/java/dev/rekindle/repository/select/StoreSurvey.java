package dev.rekindle.repository.select;

import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.catalogue.BackupState;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.history.History;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.history.Observation;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.ReplayPlan;
import dev.rekindle.repository.log.RestorableRun;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.manifest.Manifest;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads as much of a store as one selector needs, and turns the {@link Selection} back into objects. */
final class StoreSurvey {
    private final Selector selector;
    private final Catalogue catalogue;
    private final List<HistoryRecord> records;
    private final Map<Candidate, RestorableRun> moments = new LinkedHashMap<>();
    private final List<Inventory.Log> logs = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    StoreSurvey(Repository repository, Selector selector, List<HistoryRecord> unpublished) throws IOException {
        Catalogue all = repository.catalogue();
        this.selector = selector;
        this.catalogue = selector instanceof Selector.At && all.logs().contains(all.prefix())
                ? all.withoutSubdirectories()
                : all;
        this.records = Stream.concat(catalogue.history().records().stream(), unpublished.stream())
                .toList();
        catalogue.history().ignored().stream()
                .findFirst()
                .ifPresent(first -> warnings.add("ignored "
                        + catalogue.history().ignored().size() + " of the history records, such as " + first));
        catalogue.links().stream()
                .filter(link -> link.endsWith("/"))
                .forEach(link -> warnings.add("skipped " + link + ", which is a symbolic link to a directory"));
        for (ObjectPrefix directory : catalogue.logs()) {
            if (selector instanceof Selector.At(RestorePoint point)) {
                LogIndex index = repository.index(directory);
                moments.putAll(index.aroundDamage(() -> moments(index, point)));
                logs.add(new Inventory.Log(
                        directory.value(),
                        List.copyOf(index.timelines().values()),
                        index.window().gaps(),
                        index.lostEnd()));
            } else {
                outline(repository, directory);
            }
        }
    }

    /** A full backup can be restored whatever is wrong with the log. */
    private void outline(Repository repository, ObjectPrefix directory) throws IOException {
        try {
            logs.add(new Inventory.Log(directory.value(), repository.outline(directory), List.of(), Optional.empty()));
        } catch (LogException | ObjectStoreException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            warnings.add("the change log in " + catalogue.location() + directory
                    + " was not read, and may have newer changes: " + e.getMessage());
        }
    }

    private static Map<Candidate, RestorableRun> moments(LogIndex index, RestorePoint point) throws IOException {
        var found = new LinkedHashMap<Candidate, RestorableRun>();
        List<RestorableRun> runs = index.restorable();
        Map<String, Observation> timelines = index.timelines();
        for (RestorableRun run : runs) {
            Optional<RestorableRun.Moment> asked = run.find(point);
            // A header that the plan needs may be damaged, and that has to be known before the selection.
            RestorableRun.Moment moment = asked.orElseGet(run::end);
            ReplayPlan _ = run.plan(moment.revision(), moment.time(), 0);
            found.put(
                    new Candidate(
                            Objects.requireNonNull(timelines.get(run.range().timeline())),
                            Optional.of(run.range()),
                            moment,
                            asked.isPresent()),
                    run);
        }
        return found;
    }

    Inventory inventory() {
        var observations = new ArrayList<Observation>();
        var candidates = new ArrayList<>(moments.keySet());
        var unusable = new ArrayList<Inventory.Unusable>();
        logs.forEach(log -> observations.addAll(log.timelines()));
        for (CatalogueEntry entry : catalogue.entries()) {
            entry.observation().ifPresent(observations::add);
            if (entry.verified()) {
                candidates.add(Candidate.ofBackup(entry.observation().orElseThrow()));
            } else if (!entry.state().isUnrelated()) {
                unusable.add(unusable(entry));
            }
        }
        return new Inventory(
                catalogue.location() + catalogue.prefix(),
                new History(observations, records),
                candidates,
                unusable,
                logs);
    }

    private static Inventory.Unusable unusable(CatalogueEntry entry) {
        return new Inventory.Unusable(
                entry.key().value(),
                entry.time(),
                entry.explanation(),
                entry.state() instanceof BackupState.Suspect
                        && entry.signatureCheck().permits());
    }

    Chosen choose(Set<Rule> rules) throws IOException {
        requireLogsOfOneEtcd();
        Inventory inventory = inventory();
        Selection.Result result;
        try {
            result = Selection.select(inventory, selector, rules);
        } catch (RefusalException e) {
            if (e.kind() == RefusalException.Kind.NO_BACKUP || e.kind() == RefusalException.Kind.ONLY_SUSPECTS) {
                catalogue.requireChecked(Instant.MIN, limit());
            }
            throw e;
        }
        Candidate state = result.candidate();
        if (!state.covers() || limit().equals(Instant.MAX)) {
            catalogue.requireChecked(state.time(), limit());
        }
        warnings.addAll(result.warnings());
        long highest = inventory.history().highestRevision();
        RestorableRun run = moments.get(state);
        if (run == null) {
            CatalogueEntry backup = catalogue.entries().stream()
                    .filter(each -> each.key().value().equals(state.source().name()))
                    .findFirst()
                    .orElseThrow();
            return new Chosen(backup, Optional.empty(), highest, List.copyOf(warnings), result.newerChanges());
        }
        // For the end, the newest backup is right whichever etcd it is of.
        ReplayPlan plan =
                (limit().equals(Instant.MAX) ? run : run.withOwnBases()).plan(state.revision(), state.time(), highest);
        catalogue.entries().stream()
                .filter(each -> each.state() instanceof BackupState.Suspect
                        && !each.time().isBefore(plan.base().time()))
                .filter(each -> each.observation()
                        .filter(seen -> seen.lastRevision() <= state.revision()
                                && inventory.history().isSameLine(seen, state.source()))
                        .isPresent())
                .forEach(each -> warnings.add(unusable(each).explanation()));
        return new Chosen(
                plan.base(),
                Optional.of(plan),
                highest,
                warnings.stream().distinct().toList(),
                Optional.empty());
    }

    /** Returns the time up to which a backup competes with the selected state. */
    private Instant limit() {
        return switch (selector) {
            case Selector.Latest(Instant before) -> before;
            case Selector.At(RestorePoint.AtTime(Instant time)) -> time;
            case Selector.At(RestorePoint.AtEnd()) -> Instant.MAX;
            case Selector.At(RestorePoint.AtRevision _), Selector.Named _ -> Instant.MIN;
        };
    }

    /** The nodes of a control plane each have a log, and a restore may replace them all. Other logs must share a cluster. */
    private void requireLogsOfOneEtcd() throws RefusalException {
        if (logs.size() < 2 || !(selector instanceof Selector.At)) {
            return;
        }
        List<Set<String>> clusters = logs.stream()
                .map(log -> log.timelines().stream().map(Observation::clusterId).collect(Collectors.toSet()))
                .filter(ids -> !ids.isEmpty())
                .toList();
        boolean ofNodes = catalogue
                .newestVerified()
                .flatMap(entry -> entry.state().readManifest())
                .flatMap(Manifest::controlPlane)
                .isPresent();
        if (!ofNodes && clusters.stream().anyMatch(ids -> Collections.disjoint(ids, clusters.getFirst()))) {
            throw new RefusalException(
                    RefusalException.Kind.SEVERAL_TIMELINES,
                    "there are several change logs, of different clusters: "
                            + logs.stream()
                                    .map(log -> catalogue.location() + log.directory())
                                    .collect(Collectors.joining(", ")),
                    moments.keySet().stream().filter(Candidate::covers).toList());
        }
    }
}
