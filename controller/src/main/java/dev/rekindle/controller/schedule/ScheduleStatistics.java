package dev.rekindle.controller.schedule;

import dev.rekindle.api.Condition;
import dev.rekindle.api.ConditionStatus;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.backup.SourceReport;
import dev.rekindle.api.backup.Verification;
import dev.rekindle.api.schedule.CopyStanding;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.api.schedule.MissedRun;
import dev.rekindle.api.schedule.NodeStanding;
import dev.rekindle.api.schedule.RetentionAction;
import dev.rekindle.api.schedule.RetentionReport;
import dev.rekindle.api.schedule.ScheduledRun;
import dev.rekindle.controller.schedule.ScheduledBackup.ScheduleLabels;
import dev.rekindle.controller.schedule.ScheduledBackups.CopySummary;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The values that metrics report for a schedule, derived only from the schedule and its existing backups. */
public final class ScheduleStatistics {
    private static final String DIFFERS = "differs";
    private static final Duration MAX_REPORT_DELAY = Duration.ofMinutes(5);

    private final EtcdBackupSchedule schedule;
    private final ScheduledBackups backups;
    private final Map<String, EtcdBackupStatus> statuses;
    private final List<EtcdBackupStatus> completed;

    private ScheduleStatistics(EtcdBackupSchedule schedule, List<EtcdBackup> owned) {
        this.schedule = schedule;
        this.backups =
                new ScheduledBackups(owned.stream().map(ScheduledBackup::of).toList());
        this.statuses = owned.stream()
                .filter(backup -> backup.getStatus() != null)
                .collect(Collectors.toMap(backup -> backup.getMetadata().getUid(), EtcdBackup::getStatus));
        this.completed = statuses(backups.completed().stream()).toList();
    }

    private Stream<EtcdBackupStatus> statuses(Stream<ScheduledBackup> some) {
        return some.flatMap(backup -> Optional.ofNullable(statuses.get(backup.uid())).stream());
    }

    /** Pairs each schedule with the backups that it created, and the control plane's with all that its nodes have. */
    public static List<ScheduleStatistics> of(
            Collection<EtcdBackupSchedule> schedules, Collection<EtcdBackup> backups) {
        Map<String, List<EtcdBackup>> byUid = backups.stream()
                .filter(backup -> ScheduleLabels.uid(backup).isPresent())
                .collect(Collectors.groupingBy(
                        backup -> ScheduleLabels.uid(backup).orElseThrow()));
        return schedules.stream()
                .map(schedule -> {
                    ScheduleId id = ScheduleId.of(schedule);
                    if (schedule.getSpec().template().source().controlPlane() != null) {
                        return new ScheduleStatistics(
                                schedule,
                                backups.stream()
                                        .filter(backup ->
                                                backup.getSpec().source().controlPlane() != null
                                                        && id.namespace()
                                                                .equals(backup.getMetadata()
                                                                        .getNamespace()))
                                        .toList());
                    }
                    return new ScheduleStatistics(
                            schedule,
                            byUid.getOrDefault(id.uid(), List.of()).stream()
                                    .filter(backup -> ScheduleLabels.belongsTo(backup, id))
                                    .toList());
                })
                .toList();
    }

    /** Returns the name of the schedule that created the backup, if any. */
    public static Optional<String> scheduleName(EtcdBackup backup) {
        return ScheduleLabels.schedule(backup);
    }

    /** Returns whether an update only lists an old backup of a node, as after an install or a restore. */
    public static boolean listsOldBackup(EtcdBackup before, EtcdBackup now) {
        return before.getStatus() == null
                && now.getSpec().source().controlPlane() != null
                && Optional.ofNullable(now.getStatus())
                        .map(EtcdBackupStatus::completionTime)
                        .filter(end -> end.plus(MAX_REPORT_DELAY)
                                .isBefore(Instant.parse(now.getMetadata().getCreationTimestamp())))
                        .isPresent();
    }

    public EtcdBackupSchedule schedule() {
        return schedule;
    }

    /** Returns whether backups are blocked until a user acts. */
    public boolean isStalled() {
        return status().stream()
                .flatMap(status -> status.conditions().stream())
                .anyMatch(condition -> condition.status() == ConditionStatus.TRUE
                        && (condition.type().equals(Condition.STALLED)
                                || condition.reason().equals(Reason.BACKUP_REFUSED.toString())));
    }

    /** Returns the next scheduled time. */
    public Optional<Instant> next() {
        return status().map(EtcdBackupScheduleStatus::nextScheduleTime);
    }

    /** Returns whether the latest finished run succeeded; empty if none has finished. */
    public Optional<Boolean> succeededLast() {
        Optional<Instant> success =
                status().map(EtcdBackupScheduleStatus::lastSuccess).map(ScheduledRun::scheduledTime);
        Optional<Instant> failure =
                status().map(EtcdBackupScheduleStatus::lastFailure).map(ScheduledRun::scheduledTime);
        return success.isEmpty() && failure.isEmpty()
                ? Optional.empty()
                : Optional.of(!failure.orElse(Instant.MIN).isAfter(success.orElse(Instant.MIN)));
    }

    /** Returns when the latest backup completed, or else when the schedule was created. */
    public Instant lastSuccess() {
        return status().map(EtcdBackupScheduleStatus::lastSuccess)
                .map(ScheduledRun::completionTime)
                .orElseGet(this::created);
    }

    /** Returns when the latest backup that passed these layers completed, or else when the schedule was created. */
    public Instant lastVerified(Set<Verification.Layer> layers) {
        return lastCompleted(status -> passed(status).containsAll(layers));
    }

    /**
     * Returns when the latest backup with a copy in the destination completed, or else when the schedule was created.
     */
    public Instant lastCopied(String destination) {
        // The control plane's copies outlive their EtcdBackups.
        Stream<Instant> reported = nodes().stream().flatMap(node -> lastCopied(node, destination).stream());
        return Stream.concat(new CopySummary(destination, backups.completed()).lastCopied().stream(), reported)
                .max(Instant::compareTo)
                .orElseGet(this::created);
    }

    /** Returns when a node's latest backup with a copy in the destination completed. */
    public static Optional<Instant> lastCopied(NodeStanding node, String destination) {
        return node.copies().stream()
                .filter(copy -> copy.destination().equals(destination))
                .findFirst()
                .map(CopyStanding::lastCopied);
    }

    /** Returns the nodes that run the control plane's schedule. */
    public List<NodeStanding> nodes() {
        return status().map(EtcdBackupScheduleStatus::nodes).orElse(List.of());
    }

    /** Returns the latest completed backup on a node. */
    public Optional<EtcdBackupStatus> newestOn(String node) {
        return completed.stream()
                .filter(status -> status.node() != null && status.node().name().equals(node))
                .findFirst();
    }

    private Instant lastCompleted(Predicate<EtcdBackupStatus> wanted) {
        return backups.completed().stream()
                .filter(backup -> Optional.ofNullable(statuses.get(backup.uid()))
                        .filter(wanted)
                        .isPresent())
                .flatMap(backup -> Optional.ofNullable(backup.run().completionTime()).stream())
                .max(Instant::compareTo)
                .orElseGet(this::created);
    }

    private static Set<Verification.Layer> passed(EtcdBackupStatus status) {
        return status.verification().stream()
                .filter(one -> one.result() == Verification.Result.PASSED)
                .map(Verification::layer)
                .collect(Collectors.toSet());
    }

    /** Returns the latest completed backup. */
    public Optional<EtcdBackupStatus> newest() {
        return completed.stream().findFirst();
    }

    /** Counts the completed backups. */
    public int completed() {
        return completed.size();
    }

    /** Counts the waiting and running backups. */
    public int active() {
        return backups.active().size();
    }

    /**
     * Counts the members whose hash differed in the latest finished run. Returns at least 1 if the run failed for that
     * reason, even after its EtcdBackup is deleted.
     */
    public long differingMembers() {
        long seen = statuses(backups.newestFirst().stream()
                        .filter(backup -> backup.stage() != ScheduledBackup.Stage.ACTIVE)
                        .limit(1))
                .findFirst()
                .map(EtcdBackupStatus::source)
                .map(SourceReport::members)
                .stream()
                .flatMap(List::stream)
                .filter(member -> member.verdict().equals(DIFFERS))
                .count();
        boolean failedForIt = !succeededLast().orElse(true)
                && status().map(EtcdBackupScheduleStatus::lastFailure)
                        .map(ScheduledRun::reason)
                        .filter(Reason.SOURCE_HASH_MISMATCH.toString()::equals)
                        .isPresent();
        return failedForIt ? Math.max(1, seen) : seen;
    }

    /** Counts the missed runs. */
    public long missed() {
        return status().map(EtcdBackupScheduleStatus::missedRuns).orElse(0L);
    }

    /** Returns the scheduled time of the latest missed run. */
    public Optional<Instant> lastMissed() {
        return status().map(EtcdBackupScheduleStatus::lastMissed).map(MissedRun::scheduledTime);
    }

    /** Counts the backups that retention has deleted. */
    public long removed() {
        return status().map(EtcdBackupScheduleStatus::retention)
                .map(RetentionReport::removed)
                .orElse(0L);
    }

    /** Counts the backups that retention holds or whose deletion the store blocks. */
    public long blocked() {
        long held = status().map(EtcdBackupScheduleStatus::retention).map(RetentionReport::decisions).stream()
                .flatMap(List::stream)
                .filter(decided -> decided.action() == RetentionAction.HOLD)
                .count();
        return held + backups.deleting().size();
    }

    /** Returns when the schedule was created. */
    public Instant created() {
        return Instant.parse(schedule.getMetadata().getCreationTimestamp());
    }

    private Optional<EtcdBackupScheduleStatus> status() {
        return Optional.ofNullable(schedule.getStatus());
    }
}
