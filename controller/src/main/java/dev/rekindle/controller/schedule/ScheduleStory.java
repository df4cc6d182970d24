package dev.rekindle.controller.schedule;

import dev.rekindle.api.Reason;
import dev.rekindle.api.schedule.CopyStanding;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.api.schedule.MissedRun;
import dev.rekindle.api.schedule.RetentionReport;
import dev.rekindle.api.schedule.ScheduledRun;
import dev.rekindle.controller.schedule.Agenda.Memory;
import dev.rekindle.controller.schedule.OwnBackups.CopyOutlook;
import dev.rekindle.controller.status.Conditions;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Recorded;
import dev.rekindle.controller.status.Sentences;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Computes a schedule's status from its previous status and its existing backups. */
@RecordBuilder.Include(EtcdBackupScheduleStatus.class)
@RecordBuilder.Options(enableWither = false)
record ScheduleStory(EtcdBackupSchedule schedule, OwnBackups backups, Instant now) {
    private static final int MOST_ACTIVE = 32;

    ScheduleStory {
        now = now.truncatedTo(ChronoUnit.SECONDS);
    }

    /** Returns the status for an invalid cron expression or time zone. */
    EtcdBackupScheduleStatus invalid(ProblemException problem) {
        var draft = draft().nextScheduleTime(null).timetable(Memory.UNREADABLE);
        return said(draft, problem.reason(), problem.sentence());
    }

    EtcdBackupScheduleStatus suspended() {
        var draft = draft().nextScheduleTime(null).timetable(Memory.SUSPENDED);
        String why = Beginning.pauseReason(schedule).orElse("no backups are taken until spec.suspend is false");
        return said(draft, Reason.SUSPENDED, "suspended: " + why + last(draft));
    }

    /** Returns the status after any due run was started or deferred. */
    EtcdBackupScheduleStatus going(Memory memory, Agenda agenda) {
        var draft = scheduled(memory, agenda);
        String next = agenda.next().map(time -> "; the next is due " + time).orElse("; no further run is scheduled");
        String waits = agenda.step() instanceof Agenda.Step.Wait(Instant time)
                ? "; the run due " + time + " waits for " + String.join(", ", draft.active())
                : "";
        return failure(draft)
                .map(failed -> said(
                        draft,
                        Reason.LAST_RUN_FAILED,
                        "the newest backup failed: " + failed.backup() + " (" + failed.reason() + "): "
                                + failed.message() + waits + next))
                .orElseGet(() -> said(draft, Reason.SCHEDULED, "backups are scheduled" + last(draft) + waits + next));
    }

    /** Returns the status after the API server rejected the due backup. */
    EtcdBackupScheduleStatus refused(Memory memory, Agenda agenda, String sentence) {
        return said(scheduled(memory, agenda), Reason.BACKUP_REFUSED, sentence);
    }

    /** Returns the current status with a new retention report. */
    EtcdBackupScheduleStatus with(RetentionReport report) {
        return previous().retention(report).build();
    }

    private EtcdBackupScheduleStatusBuilder previous() {
        return schedule.getStatus() == null
                ? EtcdBackupScheduleStatusBuilder.builder().conditions(List.of())
                : EtcdBackupScheduleStatusBuilder.builder(schedule.getStatus());
    }

    private EtcdBackupScheduleStatusBuilder scheduled(Memory memory, Agenda agenda) {
        var draft = draft();
        draft.timetable(memory.timetable());
        draft.countsFrom(memory.countsFrom());
        if (agenda.handled().isAfter(memory.countsFrom()) || agenda.step() instanceof Agenda.Step.Take) {
            draft.lastScheduleTime(agenda.handled());
        }
        draft.nextScheduleTime(agenda.next().orElse(null));
        if (agenda.missed().count() > 0) {
            draft.missedRuns(Optional.ofNullable(draft.missedRuns()).orElse(0L)
                    + agenda.missed().count());
            draft.lastMissed(agenda.missed()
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
                .limit(MOST_ACTIVE)
                .map(OwnBackup::name)
                .toList());
        draft.completed(backups.completed().size());
        draft.lastScheduleTime(believed(draft.lastScheduleTime()));
        draft.copies(copies());
        draft.lastRun(newer(draft.lastRun(), backups.newestFirst()));
        draft.lastSuccess(newer(draft.lastSuccess(), backups.completed()));
        draft.lastFailure(newer(draft.lastFailure(), backups.failed()));
        return draft;
    }

    private List<CopyStanding> copies() {
        return schedule.getSpec().template().copies().stream()
                .map(destination -> new CopyOutlook(destination, backups.completed()).standing())
                .toList();
    }

    private @Nullable ScheduledRun newer(@Nullable ScheduledRun before, List<OwnBackup> newestFirst) {
        Optional<ScheduledRun> known = Optional.ofNullable(before).map(this::believed);
        return newestFirst.stream()
                .findFirst()
                .map(OwnBackup::run)
                .filter(found -> known.filter(run -> !run.backup().equals(found.backup()))
                        .filter(run -> run.scheduledTime().isAfter(found.scheduledTime()))
                        .isEmpty())
                .or(() -> known)
                .orElse(null);
    }

    /** Clamps future times to now. The backup may be deleted, so its real times are unknown. */
    private ScheduledRun believed(ScheduledRun run) {
        return new ScheduledRun(
                run.backup(),
                new Recorded(run.scheduledTime()).believed(now),
                believed(run.completionTime()),
                run.reason(),
                run.message());
    }

    private @Nullable Instant believed(@Nullable Instant time) {
        return time == null ? null : new Recorded(time).believed(now);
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

    private EtcdBackupScheduleStatus said(EtcdBackupScheduleStatusBuilder draft, Reason reason, String message) {
        String fitting = Sentences.fitted(message);
        draft.message(fitting);
        draft.conditions(
                new Conditions(draft.conditions(), schedule.getMetadata().getGeneration(), now).by(reason, fitting));
        return draft.build();
    }
}
