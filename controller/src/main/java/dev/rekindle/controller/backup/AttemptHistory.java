package dev.rekindle.controller.backup;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupSpec;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.api.schema.DurationText;
import dev.rekindle.controller.status.RecordedTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Queries over the attempts in a backup's status. */
final class AttemptHistory {
    /** The status keeps this many of the latest attempts. */
    static final int MAX_KEPT = 10;

    /** The time for an attempt that starts after the deadline and only checks what the previous one stored. */
    private static final Duration LATE_CHECK_TIMEOUT = Duration.ofMinutes(2);

    private static final Set<String> EXTERNAL_REASONS =
            Set.of(Reason.INTERRUPTED.toString(), Reason.CUT_OFF.toString());

    /** Reasons that a controller records for an attempt that did not report its own end. */
    private static final Set<String> UNREPORTED_REASONS =
            Set.of(Reason.CUT_OFF.toString(), Reason.JOB_FAILED.toString());

    private AttemptHistory() {}

    static Optional<BackupAttempt> last(EtcdBackupStatus status) {
        List<BackupAttempt> attempts = status.attempts();
        return attempts.isEmpty() ? Optional.empty() : Optional.of(attempts.getLast());
    }

    static int lastNumber(EtcdBackup backup) {
        return last(BackupStatuses.of(backup)).map(BackupAttempt::number).orElse(0);
    }

    /** Returns the latest attempt if it has not ended. */
    static Optional<BackupAttempt> open(EtcdBackup backup) {
        return last(BackupStatuses.of(backup)).filter(last -> last.endTime() == null);
    }

    static boolean isOpen(EtcdBackup backup, int number) {
        return open(backup).filter(open -> open.number() == number).isPresent();
    }

    /** Adds an attempt or replaces the one with its number, and keeps the latest {@value #MAX_KEPT}. */
    static List<BackupAttempt> put(List<BackupAttempt> attempts, BackupAttempt latest) {
        var all = new ArrayList<>(attempts);
        all.removeIf(attempt -> attempt.number() == latest.number());
        all.add(latest);
        return all.subList(Math.max(0, all.size() - MAX_KEPT), all.size());
    }

    /** Counts failed attempts. Those ended from outside, for example by a node drain, do not count. */
    static int countFailed(List<BackupAttempt> attempts) {
        return (int) attempts.stream()
                .filter(attempt -> attempt.reason() != null)
                .filter(attempt -> !EXTERNAL_REASONS.contains(attempt.reason()))
                .count();
    }

    /**
     * Returns whether more than {@value #MAX_KEPT} attempts in a row were lost, including the open one. Beyond that number,
     * the backup itself is assumed to kill the process.
     */
    static boolean areAllLost(EtcdBackupStatus status) {
        return last(status).filter(last -> last.number() > MAX_KEPT).isPresent()
                && status.attempts().stream()
                        .allMatch(attempt -> attempt.endTime() == null
                                || Reason.CUT_OFF.toString().equals(attempt.reason()));
    }

    /**
     * Returns the deadline for all attempts together; empty before the first. If the start time is in the future, the
     * first attempt with a plausible time counts instead.
     */
    static Optional<Instant> deadline(EtcdBackupSpec spec, EtcdBackupStatus status, Instant now) {
        return Optional.ofNullable(status.startTime())
                .map(start -> Stream.concat(
                                Stream.of(start), status.attempts().stream().map(BackupAttempt::startTime))
                        .filter(time -> !new RecordedTime(time).isInFuture(now))
                        .findFirst()
                        .orElse(now)
                        .plus(DurationText.parse(spec.timeout())));
    }

    /** Returns the deadline of an attempt that starts now. */
    static Instant attemptDeadline(EtcdBackupSpec spec, EtcdBackupStatus status, Instant now) {
        return deadline(spec, status, now).filter(now::isBefore).orElseGet(() -> now.plus(LATE_CHECK_TIMEOUT));
    }

    /**
     * Returns whether one more attempt runs despite the deadline, because the last may have stored everything without
     * reporting it. An attempt that was late itself gets no such check.
     */
    static boolean needsLateCheck(BackupAttempt last, Instant deadline, Instant now) {
        return (last.endTime() == null || UNREPORTED_REASONS.contains(String.valueOf(last.reason())))
                && new RecordedTime(last.startTime()).clampTo(now).isBefore(deadline);
    }

    /** Returns the exponential backoff after this many failures. */
    static Duration delay(int failures, BackupSettings.Intervals pace) {
        Duration delay = pace.firstRetry();
        for (int i = 1; i < failures && delay.compareTo(pace.maxRetry()) < 0; i++) {
            delay = delay.multipliedBy(2);
        }
        return delay.compareTo(pace.maxRetry()) < 0 ? delay : pace.maxRetry();
    }
}
