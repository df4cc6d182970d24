package dev.rekindle.controller.backup;

import dev.rekindle.api.Condition;
import dev.rekindle.api.Progress;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.BackupTimings;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.controller.etcd.EtcdSources;
import dev.rekindle.controller.status.Conditions;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.StatusText;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The status transitions of an EtcdBackup. Each returns a copy of the backup with the new status. */
@RecordBuilder.Include({EtcdBackupStatus.class, BackupAttempt.class, CopyReport.class})
@RecordBuilder.Options(enableWither = false)
record BackupStatusTransitions(EtcdBackup backup, Instant now) {
    BackupStatusTransitions {
        now = now.truncatedTo(ChronoUnit.SECONDS);
    }

    EtcdBackup queued(int position) {
        String message = position == 0
                ? "next to run"
                : position + (position == 1 ? " backup is" : " backups are") + " ahead in the queue";
        return progressing(status().queuePosition(position), BackupPhase.QUEUED, Reason.QUEUED, message);
    }

    /** Reports that the namespace is at its limit of Jobs. The timeout does not start yet. */
    EtcdBackup queuedBehindJobs(int limit) {
        String message = "waiting for one of the " + limit + " Jobs of this namespace to end";
        return progressing(status(), BackupPhase.QUEUED, Reason.QUEUED, message);
    }

    /** Reports that a Job will run the next attempt. The timeout starts now. */
    EtcdBackup waitingForJob(String message) {
        return progressing(status().startTime(startTime()), BackupPhase.QUEUED, Reason.QUEUED, message);
    }

    /** Starts an attempt, and closes one that a dead process left open. */
    EtcdBackup started() {
        int number = AttemptHistory.lastNumber(backup) + 1;
        String id = backup.getMetadata().getUid().substring(0, 8) + "-" + number;
        var attempt = BackupAttemptBuilder.builder().number(number).id(id).startTime(now);
        var status = put(closeLostAttempt(), attempt)
                .startTime(startTime())
                .queuePosition(null)
                .progress(new Progress("Begin", null, null, null, null, now));
        return progressing(status, BackupPhase.RUNNING, Reason.RUNNING, "attempt " + number + " is running");
    }

    /** Records the object key before the attempt writes to it. */
    EtcdBackup withKey(String key) {
        return build(put(status(), runningAttempt().key(key)));
    }

    EtcdBackup progressed(Progress progress, Optional<String> member) {
        BackupAttemptBuilder attempt = runningAttempt();
        member.ifPresent(attempt::member);
        String message =
                "attempt " + attempt.number() + " is running" + (progress.step() == null ? "" : ": " + progress.step());
        return progressing(put(status(), attempt).progress(progress), BackupPhase.RUNNING, Reason.RUNNING, message);
    }

    /** Fails the attempt; another follows. */
    EtcdBackup retrying(ProblemException problem) {
        var status = endAttempt(problem.reason(), problem.userMessage());
        return progressing(status, BackupPhase.RETRYING, Reason.RETRYING, "will retry: " + problem.userMessage());
    }

    /** Fails the attempt, and the backup too if no attempts or no time remain. */
    EtcdBackup retryingOrFailed(ProblemException problem, BackupSettings.Intervals intervals) {
        EtcdBackup retrying = retrying(problem);
        BackupDecision next = BackupDecision.of(backup.getSpec(), retrying.getStatus(), intervals, now);
        return next instanceof BackupDecision.Fail(Reason reason, String message)
                ? failedWith(problem, reason, message)
                : retrying;
    }

    /** Fails the attempt and the backup. */
    EtcdBackup failedWith(ProblemException problem, Reason reason, String message) {
        return stalled(endAttempt(problem.reason(), problem.userMessage()), reason, message);
    }

    /** Fails the backup, and closes an attempt that a dead process left open. */
    EtcdBackup failed(Reason reason, String message) {
        return stalled(closeLostAttempt(), reason, message);
    }

    EtcdBackup completed(VerifiedBackup verified, BackupTimings timings) {
        var attempt = runningAttempt()
                .key(verified.object().key().value())
                .member(verified.manifest().source().memberName())
                .endTime(now);
        return build(verified.addTo(put(status(), attempt))
                .copies(CopyStatusTransitions.pending(backup.getSpec()))
                .verification(verified.layers())
                .timings(timings)
                .completionTime(now)
                .phase(BackupPhase.COMPLETED)
                .terminal(true)
                .progress(null)
                .message(StatusText.truncate(verified.summary()))
                .conditions(conditions().ready(Reason.COMPLETED, verified.summary())));
    }

    EtcdBackup withCopies(List<CopyReport> copies) {
        return build(status().copies(copies));
    }

    /** Reports what the deletion waits for. */
    EtcdBackup deleting(String message) {
        return progressing(status().queuePosition(null).progress(null), BackupPhase.DELETING, Reason.DELETING, message);
    }

    private EtcdBackupStatusBuilder closeLostAttempt() {
        return endAttempt(Reason.CUT_OFF, "the process running this attempt died without reporting a result");
    }

    private EtcdBackupStatusBuilder endAttempt(Reason reason, String message) {
        var status = status().progress(null);
        return AttemptHistory.open(backup).isEmpty()
                ? status
                : put(
                        status,
                        runningAttempt().endTime(now).reason(reason.toString()).message(StatusText.truncate(message)));
    }

    private BackupAttemptBuilder runningAttempt() {
        BackupAttempt last = backup.getStatus().attempts().getLast();
        return BackupAttemptBuilder.builder(last).endTime(null).reason(null).message(null);
    }

    private static EtcdBackupStatusBuilder put(EtcdBackupStatusBuilder status, BackupAttemptBuilder attempt) {
        return status.attempts(AttemptHistory.put(status.attempts(), attempt.build()));
    }

    private Instant startTime() {
        return Objects.requireNonNullElse(BackupStatuses.of(backup).startTime(), now);
    }

    private EtcdBackup stalled(EtcdBackupStatusBuilder status, Reason reason, String message) {
        return build(status.phase(BackupPhase.FAILED)
                .terminal(true)
                .queuePosition(null)
                .completionTime(now)
                .message(StatusText.truncate(message))
                .conditions(conditions().stalled(reason, message)));
    }

    private EtcdBackup progressing(EtcdBackupStatusBuilder status, BackupPhase phase, Reason reason, String message) {
        return build(status.phase(phase)
                .message(StatusText.truncate(message))
                .conditions(conditions().progressing(reason, message)));
    }

    private EtcdBackupStatusBuilder status() {
        return BackupStatuses.edit(backup)

                // Every release finds the latest backup by this field.
                .cluster(
                        BeforeRestoreLabel.isOn(backup)
                                ? null
                                : EtcdSources.name(backup.getSpec().source()));
    }

    private Conditions conditions() {
        return BackupStatuses.conditions(backup, now);
    }

    private EtcdBackup build(EtcdBackupStatusBuilder status) {
        var all = new ArrayList<>(status.conditions());
        all.removeIf(condition -> condition.type().equals(Condition.COPIED));
        CopyStatusTransitions.condition(status.copies(), conditions()).ifPresent(all::add);
        return BackupStatuses.with(backup, status.conditions(all));
    }
}
