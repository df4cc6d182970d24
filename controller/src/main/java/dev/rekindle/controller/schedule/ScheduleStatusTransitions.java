package dev.rekindle.controller.schedule;

import dev.rekindle.api.Condition;
import dev.rekindle.api.Reason;
import dev.rekindle.api.schedule.ContinuousReport;
import dev.rekindle.api.schedule.CopyStanding;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.api.schedule.MissedRun;
import dev.rekindle.api.schedule.RetentionReport;
import dev.rekindle.api.schedule.ScheduledRun;
import dev.rekindle.controller.schedule.ScheduleDecision.ScheduleCursor;
import dev.rekindle.controller.schedule.ScheduledBackups.CopySummary;
import dev.rekindle.controller.status.Conditions;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.RecordedTime;
import dev.rekindle.controller.status.StatusText;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes a schedule's status from its previous status and its existing backups. */
@RecordBuilder.Include(EtcdBackupScheduleStatus.class)
@RecordBuilder.Options(enableWither = false)
record ScheduleStatusTransitions(EtcdBackupSchedule schedule, ScheduledBackups backups, Instant now) {
    private static final int MAX_ACTIVE = 32;

    ScheduleStatusTransitions {
        now = now.truncatedTo(ChronoUnit.SECONDS);
    }

    /** Returns the status for an invalid cron expression or time zone. */
    EtcdBackupScheduleStatus invalid(ProblemException problem) {
        var draft = draft().nextScheduleTime(null).timetable(ScheduleCursor.UNREADABLE);
        return finish(draft, problem.reason(), problem.userMessage());
    }

    /** Keeps the position in the timetable, so that a due backup is taken once the policy is back. */
    EtcdBackupScheduleStatus unchecked(ProblemException problem) {
        return finish(draft(), problem.reason(), problem.userMessage());
    }

    EtcdBackupScheduleStatus suspended() {
        var draft = draft().nextScheduleTime(null).timetable(ScheduleCursor.SUSPENDED);
        String why = PolicyAnnotations.pauseReason(schedule).orElse("no backups are taken until spec.suspend is false");
        return finish(draft, Reason.SUSPENDED, "suspended: " + why + last(draft));
    }

    /** Returns the status after any due run was started or deferred. */
    EtcdBackupScheduleStatus running(ScheduleCursor cursor, ScheduleDecision decision) {
        var draft = scheduled(cursor, decision);
        String next = decision.next().map(time -> "; the next is due " + time).orElse("; no further run is scheduled");
        String waits = decision.step() instanceof ScheduleDecision.Step.Wait(Instant time)
                ? "; the run due " + time + " waits for " + String.join(", ", draft.active())
                : "";
        return failure(draft)
                .map(failed -> finish(
                        draft,
                        Reason.LAST_RUN_FAILED,
                        "the newest backup failed: " + failed.backup() + " (" + failed.reason() + "): "
                                + failed.message() + waits + next))
                .orElseGet(() -> finish(draft, Reason.SCHEDULED, "backups are scheduled" + last(draft) + waits + next));
    }

    /** Returns the status after the API server rejected the due backup. */
    EtcdBackupScheduleStatus refused(ScheduleCursor cursor, ScheduleDecision decision, String message) {
        return finish(scheduled(cursor, decision), Reason.BACKUP_REFUSED, message);
    }

    /** Returns the current status with a new retention report. */
    EtcdBackupScheduleStatus withRetention(RetentionReport report) {
        return previous().retention(report).build();
    }

    /** Returns a status with these in place of its two parts that a recording writes. */
    static EtcdBackupScheduleStatus withRecording(
            EtcdBackupScheduleStatus status, @Nullable ContinuousReport report, Optional<Condition> condition) {
        return EtcdBackupScheduleStatusBuilder.builder(status)
                .continuous(report)
                .conditions(Stream.concat(
                                status.conditions().stream()
                                        .filter(one -> !one.type().equals(ContinuousReport.CONDITION)),
                                condition.stream())
                        .toList())
                .build();
    }

    /** Returns a status with the recording's parts of another. */
    static EtcdBackupScheduleStatus withRecordingOf(EtcdBackupScheduleStatus status, EtcdBackupScheduleStatus other) {
        return withRecording(status, other.continuous(), recording(other.conditions()));
    }

    private static Optional<Condition> recording(List<Condition> conditions) {
        return conditions.stream()
                .filter(one -> one.type().equals(ContinuousReport.CONDITION))
                .findFirst();
    }

    private EtcdBackupScheduleStatusBuilder previous() {
        return schedule.getStatus() == null
                ? EtcdBackupScheduleStatusBuilder.builder().conditions(List.of())
                : EtcdBackupScheduleStatusBuilder.builder(schedule.getStatus());
    }

    private EtcdBackupScheduleStatusBuilder scheduled(ScheduleCursor cursor, ScheduleDecision decision) {
        var draft = draft();
        draft.timetable(cursor.timetable());
        draft.countsFrom(cursor.countsFrom());
        if (decision.handled().isAfter(cursor.countsFrom()) || decision.step() instanceof ScheduleDecision.Step.Take) {
            draft.lastScheduleTime(decision.handled());
        }
        draft.nextScheduleTime(decision.next().orElse(null));
        if (decision.missed().count() > 0) {
            draft.missedRuns(Optional.ofNullable(draft.missedRuns()).orElse(0L)
                    + decision.missed().count());
            draft.lastMissed(decision.missed()
                    .newest()
                    .map(newest -> new MissedRun(newest.time(), newest.why()))
                    .orElse(draft.lastMissed()));
        }
        return draft;
    }

    private EtcdBackupScheduleStatusBuilder draft() {
        var draft = previous();
        draft.observedGeneration(schedule.getMetadata().getGeneration());
        draft.active(backups.active().stream()
                .limit(MAX_ACTIVE)
                .map(ScheduledBackup::name)
                .toList());
        draft.completed(backups.completed().size());
        draft.lastScheduleTime(clampToNow(draft.lastScheduleTime()));
        draft.copies(copies());
        draft.lastRun(newer(draft.lastRun(), backups.newestFirst()));
        draft.lastSuccess(newer(draft.lastSuccess(), backups.completed()));
        draft.lastFailure(newer(draft.lastFailure(), backups.failed()));
        return draft;
    }

    private List<CopyStanding> copies() {
        return schedule.getSpec().template().copies().stream()
                .map(destination -> new CopySummary(destination, backups.completed()).toStatus())
                .toList();
    }

    private @Nullable ScheduledRun newer(@Nullable ScheduledRun before, List<ScheduledBackup> newestFirst) {
        Optional<ScheduledRun> known = Optional.ofNullable(before).map(this::clampToNow);
        return newestFirst.stream()
                .findFirst()
                .map(ScheduledBackup::run)
                .filter(found -> known.filter(run -> !run.backup().equals(found.backup()))
                        .filter(run -> run.scheduledTime().isAfter(found.scheduledTime()))
                        .isEmpty())
                .or(() -> known)
                .orElse(null);
    }

    /** Clamps future times to now. The backup may be deleted, so its real times are unknown. */
    private ScheduledRun clampToNow(ScheduledRun run) {
        return new ScheduledRun(
                run.backup(),
                new RecordedTime(run.scheduledTime()).clampTo(now),
                clampToNow(run.completionTime()),
                run.reason(),
                run.message());
    }

    private @Nullable Instant clampToNow(@Nullable Instant time) {
        return time == null ? null : new RecordedTime(time).clampTo(now);
    }

    /** Returns the latest failure, unless a success is newer. */
    private static Optional<ScheduledRun> failure(EtcdBackupScheduleStatusBuilder draft) {
        return Optional.ofNullable(draft.lastFailure())
                .filter(failed -> draft.lastSuccess() == null
                        || failed.scheduledTime().isAfter(draft.lastSuccess().scheduledTime()));
    }

    private static String last(EtcdBackupScheduleStatusBuilder draft) {
        return Optional.ofNullable(draft.lastSuccess())
                .map(run -> "; the last is " + run.backup())
                .orElse("; none has completed yet");
    }

    private EtcdBackupScheduleStatus finish(EtcdBackupScheduleStatusBuilder draft, Reason reason, String message) {
        String fitting = StatusText.truncate(message);
        draft.message(fitting);
        draft.conditions(Stream.concat(
                        new Conditions(
                                        draft.conditions(),
                                        schedule.getMetadata().getGeneration(),
                                        now)
                                .forReason(reason, fitting).stream(),
                        recording(draft.conditions()).stream())
                .toList());
        return draft.build();
    }
}
