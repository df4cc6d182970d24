package dev.rekindle.controller.schedule;

import dev.rekindle.api.Reason;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.Retention;
import dev.rekindle.api.schedule.RetentionAction;
import dev.rekindle.api.schedule.RetentionReport;
import dev.rekindle.backup.catalogue.CatalogueEntry;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.schedule.RetentionOutlook.BackupsInUse;
import dev.rekindle.controller.schedule.ScheduleResources.ScheduleId;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.controller.status.Recorded;
import dev.rekindle.controller.status.Sentences;
import dev.rekindle.objectstore.StoredObject;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a schedule's retention after each completed backup: plans from the store's contents, writes the plan to the
 * status, then executes it. A backup is deleted only if the previous pass also selected it under the same spec, so
 * nothing is deleted right after a spec change.
 */
@RecordBuilder.Include(RetentionReport.class)
@RecordBuilder.Options(enableWither = false)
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
    private final RetentionPlanner planner;
    private final InstantSource clock;

    RetentionPass(
            KubernetesClient client, ScheduleResources resources, Destinations destinations, InstantSource clock) {
        this.client = client;
        this.resources = resources;
        this.destinations = destinations;
        this.planner = new RetentionPlanner(client, destinations, clock);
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
            RetentionOutlook outlook = planner.plan(schedule, own, retention, last);
            RetentionReport report = report(schedule, own, outlook, retention, last);
            EtcdBackupSchedule told =
                    resources.write(schedule, new ScheduleStory(schedule, own, clock.instant()).with(report));
            return carryOut(told, outlook, report, retention);
        } catch (ProblemException | IOException e) {
            ProblemException problem = Problems.of(e, Reason.BUCKET_NOT_FOUND);
            return Optional.of(problem.reason() == Reason.QUEUED ? SOON : problem(schedule, own, last, problem));
        }
    }

    private RetentionReport report(
            EtcdBackupSchedule schedule,
            OwnBackups own,
            RetentionOutlook outlook,
            Retention retention,
            Optional<LastPass> last) {
        return RetentionReportBuilder.builder()
                .plannedTime(now())
                .observedGeneration(schedule.getMetadata().getGeneration())
                .after(own.completed().getFirst().name())
                .message(Sentences.fitted(outlook.sentence(retention) + leaving(own)))
                .decisions(outlook.told())
                .notes(outlook.notes())
                .removed(last.map(pass -> pass.removed(own)).orElse(0L))
                .build();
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
            done &= resources.putBack(id, backup);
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
                done &= resources.remove(id, backup);
            } else {
                done = false;
            }
        }
        if (!done) {
            return Optional.of(SOON);
        }
        OwnBackups left = resources.backups(id);
        RetentionReport acted = RetentionReportBuilder.builder(report)
                .actedTime(now())
                .removed(LastPass.removed(report, left))
                .build();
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
        RetentionReport report = last.map(pass -> RetentionReportBuilder.builder(pass.report()))
                .orElseGet(() ->
                        RetentionReportBuilder.builder().plannedTime(now()).removed(0L))
                .message(message)
                .build();
        EtcdBackupSchedule live = resources
                .live(
                        schedule.getMetadata().getNamespace(),
                        schedule.getMetadata().getName())
                .orElse(schedule);
        resources.write(live, new ScheduleStory(live, own, clock.instant()).with(report));
        return PROBLEM_RETRY;
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }

    /** The retention pass recorded in a schedule's status, and its consequences for the next pass. */
    record LastPass(EtcdBackupSchedule schedule, RetentionReport report, Instant now) {

        /** Returns empty before the first pass. */
        static Optional<LastPass> of(EtcdBackupSchedule schedule, Instant now) {
            return Optional.ofNullable(schedule.getStatus())
                    .flatMap(status -> Optional.ofNullable(status.retention()))
                    .map(report -> new LastPass(schedule, report, now));
        }

        /**
         * Returns whether another pass is due: after a new backup, a spec change or an unfinished pass, and after a backup
         * found the store full, since deleting the candidates frees space.
         *
         * @param own must include a completed backup
         */
        boolean asksForAnother(OwnBackups own) {
            boolean isDryRun = Optional.ofNullable(schedule.getSpec().retention())
                    .filter(Retention::dryRun)
                    .isPresent();
            return isOfAnOlderBackup(own) || !isOfThisSpec() || isFullSince() || (!isDryRun && isUnfinished());
        }

        /** Returns whether the spec is unchanged since this pass. */
        boolean isOfThisSpec() {
            return schedule.getMetadata().getGeneration().equals(report.observedGeneration());
        }

        /**
         * Returns the names of the backups that may be deleted now. Resuming this pass does not delete its new candidates.
         */
        Set<String> announced(OwnBackups own) {
            return named(
                    report,
                    isOfAnOlderBackup(own) || isFullSince()
                            ? Set.of(RetentionAction.CANDIDATE, RetentionAction.DELETE)
                            : Set.of(RetentionAction.DELETE));
        }

        private boolean isOfAnOlderBackup(OwnBackups own) {
            return !own.completed().getFirst().name().equals(report.after());
        }

        private boolean isFullSince() {
            return Optional.ofNullable(schedule.getStatus().lastFailure())
                    .filter(failed -> Reason.STORE_FULL.toString().equals(failed.reason()))
                    .filter(failed -> failed.completionTime() != null
                            && (failed.completionTime().isAfter(report.plannedTime())
                                    || new Recorded(report.plannedTime()).liesAhead(now)))
                    .isPresent();
        }

        /** Returns whether a crash or a conflict interrupted the deletions. */
        private boolean isUnfinished() {
            return report.actedTime() == null
                    && !named(report, Set.of(RetentionAction.DELETE)).isEmpty();
        }

        /** Returns how many backups this and all earlier passes have deleted. */
        long removed(OwnBackups own) {
            return report.actedTime() == null ? removed(report, own) : Objects.requireNonNullElse(report.removed(), 0L);
        }

        /** Adds the planned deletions that have happened to the total of earlier passes. */
        static long removed(RetentionReport plan, OwnBackups own) {
            Set<String> there = own.completed().stream().map(OwnBackup::name).collect(Collectors.toSet());
            return Objects.requireNonNullElse(plan.removed(), 0L)
                    + named(plan, Set.of(RetentionAction.DELETE)).stream()
                            .filter(name -> !there.contains(name))
                            .count();
        }

        private static Set<String> named(RetentionReport report, Set<RetentionAction> actions) {
            return report.decisions().stream()
                    .filter(one -> actions.contains(one.action()))
                    .map(RetentionReport.Decided::backup)
                    .collect(Collectors.toSet());
        }
    }
}
