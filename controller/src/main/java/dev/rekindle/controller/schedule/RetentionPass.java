package dev.rekindle.controller.schedule;

import dev.rekindle.api.Reason;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.Retention;
import dev.rekindle.api.schedule.RetentionReport;
import dev.rekindle.backup.catalogue.CatalogueEntry;
import dev.rekindle.backup.lineage.RestoredClusters;
import dev.rekindle.backup.retention.Candidates;
import dev.rekindle.backup.retention.CopiedBackups;
import dev.rekindle.backup.retention.Passes;
import dev.rekindle.backup.retention.RetentionPlan;
import dev.rekindle.backup.retention.RetentionPolicy;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.lineage.KnownRestores;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.controller.status.Sentences;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoredObject;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a schedule's retention after each completed backup: plans from the store's contents, writes the plan to the
 * status, then executes it. A backup is deleted only if the previous pass also selected it under the same spec, so
 * nothing is deleted right after a spec change.
 */
final class RetentionPass {
    private static final Logger LOG = LoggerFactory.getLogger(RetentionPass.class);
    private static final Duration PROBLEM_RETRY = Duration.ofMinutes(5);
    /**
     * The delay after a conflict, or while the store is busy or a restore uses a backup. Each retry lists the store.
     */
    private static final Duration SOON = Duration.ofSeconds(30);

    private final KubernetesClient client;
    private final ScheduleResources resources;
    private final Destinations destinations;
    private final Removing removing;
    private final InstantSource clock;

    RetentionPass(
            KubernetesClient client, ScheduleResources resources, Destinations destinations, InstantSource clock) {
        this.client = client;
        this.resources = resources;
        this.destinations = destinations;
        this.removing = new Removing(client, resources);
        this.clock = clock;
    }

    /** Runs a pass if one is due. Returns a requeue delay if it must be retried before the next backup. */
    Optional<Duration> run(EtcdBackupSchedule schedule, OwnBackups own) {
        Retention retention = schedule.getSpec().retention();
        Optional<LastPass> last = LastPass.of(schedule, clock.instant());
        boolean isDue = !own.completed().isEmpty()
                && last.filter(pass -> !pass.asksForAnother(own)).isEmpty();
        if (retention == null || !isDue) {
            return Optional.empty();
        }
        try {
            RetentionOutlook outlook = outlook(schedule, own, retention, last);
            RetentionReport report = report(schedule, own, outlook, retention, last);
            EtcdBackupSchedule told =
                    resources.write(schedule, new ScheduleStory(schedule, own, clock.instant()).with(report));
            return carryOut(told, outlook, report, retention);
        } catch (ProblemException | IOException e) {
            ProblemException problem = Problems.of(e, Reason.BUCKET_NOT_FOUND);
            return Optional.of(problem.reason() == Reason.QUEUED ? SOON : problem(schedule, own, last, problem));
        }
    }

    private RetentionOutlook outlook(
            EtcdBackupSchedule schedule, OwnBackups own, Retention retention, Optional<LastPass> last)
            throws ProblemException, IOException {
        RetentionPolicy policy = RetentionRules.policy(schedule.getSpec(), retention);
        Optional<LastPass> same = last.filter(LastPass::isOfThisSpec);
        Set<String> removable = same.map(pass -> pass.announced(own)).orElse(Set.of());
        Instant planned = same.map(pass -> pass.report().plannedTime()).orElse(Instant.EPOCH);
        List<OwnBackup> completed = own.completed();
        RestoredClusters restored =
                KnownRestores.in(client, schedule.getMetadata().getNamespace());
        var looks = new HashMap<String, RetentionOutlook.Look>();
        for (var group : completed.stream()
                .collect(Collectors.groupingBy(OwnBackup::destination))
                .entrySet()) {
            String destination = group.getKey();
            try {
                looks.put(destination, planned(schedule, destination, group.getValue(), (store, entries) -> {
                    var candidates = new Candidates(planned, marks(group.getValue(), entries, removable));
                    Optional<Duration> skew = storeClockSkew(destination);
                    Instant now = clock.instant();
                    return CopiedBackups.plan(
                            store,
                            entries.values(),
                            all -> RetentionPlan.of(policy, all, now, skew, new Passes.Second(candidates), restored));
                }));
            } catch (ProblemException | IOException e) {
                if (destination.equals(completed.getFirst().destination())) {
                    throw e; // all deletions depend on the newest backup
                }
                ProblemException problem = Problems.of(e, Reason.BUCKET_NOT_FOUND);
                looks.put(
                        destination,
                        new RetentionOutlook.Look.Closed(problem.sentence() + " (" + problem.reason() + ")"));
            }
        }
        return RetentionOutlook.of(
                completed,
                looks,
                new RetentionOutlook.Claims(
                        BackupsInUse.of(client, schedule.getMetadata().getNamespace()),
                        LastCopies.of(
                                completed,
                                schedule.getSpec().template().copies(),
                                policy.guards().minVerified())));
    }

    /** Returns the manifests of the backups that the previous pass selected for deletion. */
    private static Set<Candidates.Mark> marks(
            List<OwnBackup> backups, Map<String, CatalogueEntry> entries, Set<String> removable) {
        return backups.stream()
                .filter(backup -> removable.contains(backup.name()))
                .flatMap(backup -> Optional.ofNullable(entries.get(backup.uid())).stream())
                .flatMap(entry -> entry.manifest().stream())
                .map(manifest -> new Candidates.Mark(manifest.key(), manifest.version()))
                .collect(Collectors.toSet());
    }

    /** Plans retention for a store's entries, keyed by EtcdBackup UID. */
    @FunctionalInterface
    private interface Planner {
        RetentionPlan plan(ObjectStore store, Map<String, CatalogueEntry> entries) throws IOException;
    }

    private RetentionOutlook.Look.Planned planned(
            EtcdBackupSchedule schedule, String destination, List<OwnBackup> backups, Planner planner)
            throws ProblemException, IOException {
        try (OpenDestination open =
                        destinations.open(destination, schedule.getMetadata().getNamespace());
                var _ = destinations.enter(open)) {
            Map<String, CatalogueEntry> entries = StoredBackups.read(open, backups);
            RetentionPlan plan = planner.plan(open.store(), entries);
            Map<ObjectKey, CatalogueEntry> seen = plan.decisions().stream()
                    .map(RetentionPlan.Decided::entry)
                    .collect(Collectors.toMap(CatalogueEntry::key, Function.identity(), (first, _) -> first));
            entries.replaceAll((_, entry) -> seen.getOrDefault(entry.key(), entry));
            return new RetentionOutlook.Look.Planned(entries, plan);
        }
    }

    private Optional<Duration> storeClockSkew(String destination) {
        return Optional.ofNullable(client.resources(EtcdBackupDestination.class)
                        .withName(destination)
                        .get())
                .flatMap(found -> Optional.ofNullable(found.getStatus()))
                .flatMap(status -> Optional.ofNullable(status.clockSkewMilliseconds()))
                .map(Duration::ofMillis);
    }

    private RetentionReport report(
            EtcdBackupSchedule schedule,
            OwnBackups own,
            RetentionOutlook outlook,
            Retention retention,
            Optional<LastPass> last) {
        return new RetentionReport(
                clock.instant().truncatedTo(ChronoUnit.SECONDS),
                schedule.getMetadata().getGeneration(),
                own.completed().getFirst().name(),
                Sentences.fitted(outlook.sentence(retention) + leaving(own)),
                outlook.told(),
                outlook.notes(),
                null,
                last.map(pass -> pass.removed(own)).orElse(0L));
    }

    /** Describes pending deletions, such as those that wait for an object lock. */
    private static String leaving(OwnBackups own) {
        return own.leaving().stream()
                .findFirst()
                .map(backup -> "; " + own.leaving().size() + " still being deleted, such as " + backup.name() + ": "
                        + backup.obstacle().orElse("being deleted"))
                .orElse("");
    }

    private Optional<Duration> carryOut(
            EtcdBackupSchedule told, RetentionOutlook outlook, RetentionReport report, Retention retention)
            throws ProblemException, IOException {
        ScheduleId id = ScheduleId.of(told);
        boolean done = true;
        for (OwnBackup backup : outlook.staying()) {
            done &= removing.putBack(id, backup);
        }
        if (retention.dryRun()) {
            return done ? Optional.empty() : Optional.of(SOON);
        }
        Set<String> sound = outlook.deletions().isEmpty() ? Set.of() : sound(id, outlook);
        BackupsInUse inUse =
                outlook.deletions().isEmpty() ? new BackupsInUse(List.of()) : BackupsInUse.of(client, id.namespace());
        for (OwnBackup backup : outlook.deletions()) {
            if (inUse.by(backup).isEmpty() && sound.contains(backup.destination())) {
                LOG.atInfo()
                        .addKeyValue("schedule", id)
                        .log(
                                "deleting {} with its object: {}",
                                backup.name(),
                                Objects.requireNonNull(outlook.decisions().get(backup))
                                        .reason());
                done &= removing.remove(id, backup);
            } else {
                done = false;
            }
        }
        if (!done) {
            return Optional.of(SOON);
        }
        OwnBackups left = resources.backups(id);
        var acted = new RetentionReport(
                report.plannedTime(),
                report.observedGeneration(),
                report.after(),
                report.message(),
                report.decisions(),
                report.notes(),
                clock.instant().truncatedTo(ChronoUnit.SECONDS),
                LastPass.removed(report, left));
        resources.write(told, new ScheduleStory(told, left, clock.instant()).with(acted));
        return Optional.empty();
    }

    /**
     * Returns the destinations whose newest verified backups are unchanged since planning. Deletions depend on them.
     */
    private Set<String> sound(ScheduleId schedule, RetentionOutlook outlook) {
        return outlook.deletions().stream()
                .map(OwnBackup::destination)
                .distinct()
                .filter(name -> stands(schedule, name, outlook.mainstays().getOrDefault(name, List.of())))
                .collect(Collectors.toSet());
    }

    /** Returns false for an unreachable destination, which delays only its own deletions. The next plan reports why. */
    private boolean stands(ScheduleId schedule, String destination, List<CatalogueEntry> mainstays) {
        try (OpenDestination open = destinations.open(destination, schedule.namespace());
                var _ = destinations.enter(open)) {
            boolean stand = true;
            for (CatalogueEntry mainstay : mainstays) {
                for (StoredObject part : mainstay.parts().toList()) {
                    stand &= open.store().stands(part);
                }
            }
            return stand;
        } catch (ProblemException | IOException e) {
            LOG.atWarn()
                    .addKeyValue("schedule", schedule)
                    .log(
                            "retention deletes nothing from {}: {}",
                            destination,
                            Problems.of(e, Reason.BUCKET_NOT_FOUND).sentence());
            return false;
        }
    }

    private Duration problem(
            EtcdBackupSchedule schedule, OwnBackups own, Optional<LastPass> last, ProblemException problem) {
        String message = Sentences.fitted(
                "cannot list the store (" + problem.reason() + "); no backups were deleted: " + problem.sentence());
        LOG.atWarn().addKeyValue("schedule", ScheduleId.of(schedule)).log("retention {}", message);
        var report = last.map(LastPass::report)
                .map(known -> new RetentionReport(
                        known.plannedTime(),
                        known.observedGeneration(),
                        known.after(),
                        message,
                        known.decisions(),
                        known.notes(),
                        known.actedTime(),
                        known.removed()))
                .orElseGet(() -> new RetentionReport(
                        clock.instant().truncatedTo(ChronoUnit.SECONDS),
                        null,
                        null,
                        message,
                        List.of(),
                        List.of(),
                        null,
                        0L));
        EtcdBackupSchedule now = resources
                .live(
                        schedule.getMetadata().getNamespace(),
                        schedule.getMetadata().getName())
                .orElse(schedule);
        resources.write(now, new ScheduleStory(now, own, clock.instant()).with(report));
        return PROBLEM_RETRY;
    }
}
