package dev.rekindle.controller.backup;

import dev.rekindle.api.Condition;
import dev.rekindle.api.ConditionStatus;
import dev.rekindle.api.Progress;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupSpec;
import dev.rekindle.api.backup.StoredObjectReport;
import dev.rekindle.controller.backup.CopyScheduler.CopyDecision;
import dev.rekindle.controller.status.Conditions;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.StatusText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The status transitions of a backup's copies. */
record CopyStatusTransitions(EtcdBackup backup, Instant now) {

    CopyStatusTransitions {
        now = now.truncatedTo(ChronoUnit.SECONDS);
    }

    /** Returns the initial reports for a backup that has just completed. */
    static List<CopyReport> pending(EtcdBackupSpec spec) {
        return spec.copies().stream()
                .map(name -> CopyReportBuilder.builder()
                        .destination(name)
                        .phase(BackupPhase.PENDING)
                        .build())
                .toList();
    }

    /** Returns the reports; empty until the backup completes. */
    static List<CopyReport> of(EtcdBackup backup) {
        return BackupStatuses.of(backup).copies();
    }

    static Optional<CopyReport> in(EtcdBackup backup, String destination) {
        return of(backup).stream()
                .filter(copy -> copy.destination().equals(destination))
                .findFirst();
    }

    /** Starts an attempt. The previous failure stays visible until this attempt ends. */
    EtcdBackup started(String destination) {
        return with(
                destination,
                copy -> copy.phase(BackupPhase.RUNNING)
                        .attempts(copy.attempts() + 1)
                        .startTime(now)
                        .endTime(null)
                        .progress(new Progress("Copy", null, null, null, null, now)));
    }

    /** Records the progress, which is also the heartbeat. */
    EtcdBackup progressed(String destination, Progress progress) {
        return with(
                destination,
                copy -> copy.phase(BackupPhase.RUNNING).endTime(null).progress(progress));
    }

    EtcdBackup copied(String destination, StoredObjectReport object) {
        return with(
                destination,
                copy -> copy.phase(BackupPhase.COMPLETED)
                        .endTime(now)
                        .progress(null)
                        .object(object)
                        .reason(null)
                        .message(null));
    }

    /** Fails the attempt. Another follows if the phase is {@code RETRYING}. */
    EtcdBackup failed(String destination, BackupPhase phase, ProblemException problem) {
        return with(
                destination,
                copy -> copy.phase(phase)
                        .endTime(now)
                        .progress(null)
                        .reason(problem.reason().toString())
                        .message(StatusText.truncate(problem.userMessage())));
    }

    /** Fails the copy after its deadline and keeps the last reason. */
    EtcdBackup timedOut(String destination) {
        String message =
                "not copied within " + CopyDecision.TIMEOUT.toHours() + " h; copy it manually with rekindle copy";
        return with(
                destination,
                copy -> copy.phase(BackupPhase.FAILED)
                        .endTime(Objects.requireNonNullElse(copy.endTime(), now))
                        .progress(null)
                        .reason(Objects.requireNonNullElse(copy.reason(), Reason.DEADLINE_EXCEEDED.toString()))
                        .message(StatusText.truncate(
                                copy.message() == null ? message : message + "; last error: " + copy.message())));
    }

    private EtcdBackup with(String destination, UnaryOperator<CopyReportBuilder> change) {
        return new BackupStatusTransitions(backup, now)
                .withCopies(of(backup).stream()
                        .map(copy -> copy.destination().equals(destination)
                                ? change.apply(CopyReportBuilder.builder(copy)).build()
                                : copy)
                        .toList());
    }

    /** Returns {@link Condition#COPIED}; empty if the spec requests no copies. */
    static Optional<Condition> condition(List<CopyReport> copies, Conditions before) {
        if (copies.isEmpty()) {
            return Optional.empty();
        }
        List<CopyReport> missing =
                copies.stream().filter(copy -> copy.object() == null).toList();
        if (missing.isEmpty()) {
            return Optional.of(before.condition(
                    Condition.COPIED,
                    ConditionStatus.TRUE,
                    Reason.COMPLETED,
                    "a verified copy is in " + names(copies)));
        }
        return Optional.of(missing.stream()
                .filter(copy -> copy.reason() != null)
                .findFirst()
                .map(copy -> before.condition(
                        Condition.COPIED,
                        ConditionStatus.FALSE,
                        Reason.of(String.valueOf(copy.reason())).orElse(Reason.INTERNAL),
                        "no copy in " + copy.destination() + (copy.phase() == BackupPhase.FAILED ? ": " : " yet: ")
                                + copy.message()))
                .orElseGet(() -> before.condition(
                        Condition.COPIED, ConditionStatus.FALSE, Reason.RUNNING, "to be copied to " + names(missing))));
    }

    private static String names(List<CopyReport> copies) {
        return copies.stream().map(CopyReport::destination).collect(Collectors.joining(", "));
    }
}
