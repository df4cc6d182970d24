package dev.rekindle.controller.schedule;

import dev.rekindle.api.Reason;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.Retention;
import dev.rekindle.api.schedule.RetentionAction;
import dev.rekindle.api.schedule.RetentionReport;
import dev.rekindle.controller.status.Recorded;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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
