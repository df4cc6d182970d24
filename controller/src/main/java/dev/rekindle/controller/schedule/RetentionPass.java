package dev.rekindle.controller.schedule;

import dev.rekindle.api.Reason;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.Retention;
import dev.rekindle.api.schedule.RetentionAction;
import dev.rekindle.api.schedule.RetentionReport;
import dev.rekindle.controller.admission.AdmissionPolicies;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.schedule.RetentionDecisions.BackupsInUse;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.controller.status.RecordedTime;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.catalogue.CatalogueEntry;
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
import java.util.stream.Stream;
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
    private static final Duration BUSY_RETRY = Duration.ofSeconds(30);

    private final KubernetesClient client;
    private final ScheduleClient resources;
    private final Destinations destinations;
    private final RetentionPlanner planner;
    private final InstantSource clock;

    RetentionPass(KubernetesClient client, ScheduleClient resources, Destinations destinations, InstantSource clock) {
        this.client = client;
        this.resources = resources;
        this.destinations = destinations;
        this.planner = new RetentionPlanner(client, destinations, clock);
        this.clock = clock;
    }

    /** Runs a pass if one is due. Returns a requeue delay if it must be retried before the next backup. */
    Optional<Duration> run(EtcdBackupSchedule schedule, ScheduledBackups own) {
        Retention retention = schedule.getSpec().retention();
        Optional<PreviousRetentionPass> last = PreviousRetentionPass.of(schedule, clock.instant());
        boolean isDue = !own.completed().isEmpty()
                && last.filter(pass -> !pass.isNextPassDue(own)).isEmpty();
        if (retention == null || !isDue) {
            return Optional.empty();
        }
        try {
            Optional<RoomNote> note = RoomNote.of(schedule).filter(one -> one.isRecent(now()));
            return apply(schedule, own, planner.plan(schedule, own, retention, last, 0), retention, note);
        } catch (ProblemException | IOException e) {
            ProblemException problem = Problems.of(e, Reason.BUCKET_NOT_FOUND);
            return Optional.of(problem.reason() == Reason.QUEUED ? BUSY_RETRY : problem(schedule, own, last, problem));
        }
    }

    /** Runs a pass that frees these bytes at once. Returns the backups that it selected for deletion. */
    List<ScheduledBackup> free(EtcdBackupSchedule schedule, ScheduledBackups own, Retention retention, long bytes)
            throws ProblemException, IOException {
        RetentionDecisions decisions = planner.plan(schedule, own, retention, Optional.empty(), bytes);
        var note = RoomNote.of(now(), bytes, decisions, retention.dryRun());
        // The next ordinary pass finishes or reverts what a conflict leaves.
        var _ = apply(schedule, own, decisions, retention, Optional.of(note));
        return retention.dryRun() ? List.of() : decisions.deletions();
    }

    private Optional<Duration> apply(
            EtcdBackupSchedule schedule,
            ScheduledBackups own,
            RetentionDecisions decisions,
            Retention retention,
            Optional<RoomNote> note)
            throws ProblemException, IOException {
        if (!retention.dryRun() && !decisions.deletions().isEmpty()) {
            AdmissionPolicies.require(client, "the labels of the schedule's backups", "schedule-marks");
        }
        Optional<PreviousRetentionPass> last = PreviousRetentionPass.of(schedule, clock.instant());
        RetentionReport report = RetentionReportBuilder.builder()
                .plannedTime(now())
                .observedGeneration(schedule.getMetadata().getGeneration())
                .after(own.completed().getFirst().name())
                .message(StatusText.truncate(decisions.summary(retention) + pendingDeletions(own)))
                .decisions(decisions.forStatus())
                .notes(Stream.concat(decisions.notes().stream(), note.map(RoomNote::text).stream())
                        .toList())
                .removed(last.map(pass -> pass.removed(own)).orElse(0L))
                .build();
        EtcdBackupSchedule updated = resources.writeStatus(
                schedule, new ScheduleStatusTransitions(schedule, own, clock.instant()).withRetention(report));
        return execute(updated, decisions, report, retention);
    }

    /** Describes pending deletions, such as those that wait for an object lock. */
    private static String pendingDeletions(ScheduledBackups own) {
        return own.deleting().stream()
                .findFirst()
                .map(backup -> "; " + own.deleting().size() + " still being deleted, such as " + backup.name() + ": "
                        + backup.obstacle().orElse("being deleted"))
                .orElse("");
    }

    private Optional<Duration> execute(
            EtcdBackupSchedule updated, RetentionDecisions decisions, RetentionReport report, Retention retention)
            throws ProblemException, IOException {
        ScheduleId id = ScheduleId.of(updated);
        boolean done = true;
        for (ScheduledBackup backup : decisions.kept()) {
            done &= resources.revertDeletion(id, backup);
        }
        if (retention.dryRun()) {
            return done ? Optional.empty() : Optional.of(BUSY_RETRY);
        }
        Set<String> intactDestinations = decisions.deletions().isEmpty() ? Set.of() : intactDestinations(id, decisions);
        BackupsInUse inUse =
                decisions.deletions().isEmpty() ? new BackupsInUse(List.of()) : BackupsInUse.of(client, id.namespace());
        for (ScheduledBackup backup : decisions.deletions()) {
            if (inUse.reasonToKeep(backup).isEmpty() && intactDestinations.contains(backup.destination())) {
                LOG.atInfo()
                        .addKeyValue("schedule", id)
                        .log(
                                "deleting {} with its object: {}",
                                backup.name(),
                                Objects.requireNonNull(decisions.decisions().get(backup))
                                        .reason());
                done &= resources.deleteWithObject(id, backup);
            } else {
                done = false;
            }
        }
        if (!done) {
            return Optional.of(BUSY_RETRY);
        }
        ScheduledBackups left = resources.backups(id);
        RetentionReport acted = RetentionReportBuilder.builder(report)
                .actedTime(now())
                .removed(PreviousRetentionPass.removed(report, left))
                .build();
        resources.writeStatus(
                updated, new ScheduleStatusTransitions(updated, left, clock.instant()).withRetention(acted));
        return Optional.empty();
    }

    /**
     * Returns the destinations whose newest verified backups are unchanged since planning. Deletions depend on them.
     */
    private Set<String> intactDestinations(ScheduleId schedule, RetentionDecisions decisions) {
        return decisions.deletions().stream()
                .map(ScheduledBackup::destination)
                .distinct()
                .filter(name ->
                        areUnchanged(schedule, name, decisions.requiredBackups().getOrDefault(name, List.of())))
                .collect(Collectors.toSet());
    }

    /** Returns false for an unreachable destination, which delays only its own deletions. The next plan reports why. */
    private boolean areUnchanged(ScheduleId schedule, String destination, List<CatalogueEntry> requiredBackups) {
        try (OpenDestination open = destinations.open(destination, schedule.namespace());
                var _ = destinations.acquirePermit(open)) {
            boolean unchanged = true;
            for (CatalogueEntry required : requiredBackups) {
                for (StoredObject part : required.parts().toList()) {
                    unchanged &= open.store().stands(part);
                }
            }
            return unchanged;
        } catch (ProblemException | IOException e) {
            LOG.atWarn()
                    .addKeyValue("schedule", schedule)
                    .log(
                            "retention deletes nothing from {}: {}",
                            destination,
                            Problems.of(e, Reason.BUCKET_NOT_FOUND).userMessage());
            return false;
        }
    }

    private Duration problem(
            EtcdBackupSchedule schedule,
            ScheduledBackups own,
            Optional<PreviousRetentionPass> last,
            ProblemException problem) {
        String message = StatusText.truncate((problem.reason() == Reason.POLICY_MISSING
                        ? "cannot tell which backups are the schedule's ("
                        : "cannot list the store (")
                + problem.reason() + "); no backups were deleted: " + problem.userMessage());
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
        resources.writeStatus(live, new ScheduleStatusTransitions(live, own, clock.instant()).withRetention(report));
        return PROBLEM_RETRY;
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }

    /** The retention pass recorded in a schedule's status, and its consequences for the next pass. */
    record PreviousRetentionPass(EtcdBackupSchedule schedule, RetentionReport report, Instant now) {

        /** Returns empty before the first pass. */
        static Optional<PreviousRetentionPass> of(EtcdBackupSchedule schedule, Instant now) {
            return Optional.ofNullable(schedule.getStatus())
                    .flatMap(status -> Optional.ofNullable(status.retention()))
                    .map(report -> new PreviousRetentionPass(schedule, report, now));
        }

        /**
         * Returns whether another pass is due: after a new backup, a spec change or an unfinished pass, and after a backup
         * found the store full, since deleting the candidates frees space.
         *
         * @param own must include a completed backup
         */
        boolean isNextPassDue(ScheduledBackups own) {
            boolean isDryRun = Optional.ofNullable(schedule.getSpec().retention())
                    .filter(Retention::dryRun)
                    .isPresent();
            return hasNewerBackup(own) || !matchesSpec() || storeFilledSince() || (!isDryRun && isUnfinished());
        }

        /** Returns whether the spec is unchanged since this pass. */
        boolean matchesSpec() {
            return schedule.getMetadata().getGeneration().equals(report.observedGeneration());
        }

        /**
         * Returns the names of the backups that may be deleted now. Resuming this pass does not delete its new candidates.
         */
        Set<String> deletable(ScheduledBackups own) {
            return named(
                    report,
                    hasNewerBackup(own) || storeFilledSince()
                            ? Set.of(RetentionAction.CANDIDATE, RetentionAction.DELETE)
                            : Set.of(RetentionAction.DELETE));
        }

        private boolean hasNewerBackup(ScheduledBackups own) {
            return !own.completed().getFirst().name().equals(report.after());
        }

        private boolean storeFilledSince() {
            return Optional.ofNullable(schedule.getStatus().lastFailure())
                    .filter(failed -> Reason.STORE_FULL.toString().equals(failed.reason()))
                    .filter(failed -> failed.completionTime() != null
                            && (failed.completionTime().isAfter(report.plannedTime())
                                    || new RecordedTime(report.plannedTime()).isInFuture(now)))
                    .isPresent();
        }

        /** Returns whether a crash or a conflict interrupted the deletions. */
        private boolean isUnfinished() {
            return report.actedTime() == null
                    && !named(report, Set.of(RetentionAction.DELETE)).isEmpty();
        }

        /** Returns how many backups this and all earlier passes have deleted. */
        long removed(ScheduledBackups own) {
            return report.actedTime() == null ? removed(report, own) : Objects.requireNonNullElse(report.removed(), 0L);
        }

        /** Adds the planned deletions that have happened to the total of earlier passes. */
        static long removed(RetentionReport plan, ScheduledBackups own) {
            Set<String> existing =
                    own.completed().stream().map(ScheduledBackup::name).collect(Collectors.toSet());
            return Objects.requireNonNullElse(plan.removed(), 0L)
                    + named(plan, Set.of(RetentionAction.DELETE)).stream()
                            .filter(name -> !existing.contains(name))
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
