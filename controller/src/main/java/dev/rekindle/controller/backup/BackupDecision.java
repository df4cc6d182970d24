package dev.rekindle.controller.backup;

import dev.rekindle.api.Progress;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.EtcdBackupSpec;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.controller.status.RecordedTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The next action for a backup that this process is not running, as a function of the live object and the time. */
sealed interface BackupDecision {
    String ALL_LOST = "more than " + AttemptHistory.MAX_KEPT
            + " attempts in a row were lost because their process died; check why (for example, out of memory)";

    /** The backup has completed or failed. */
    record Nothing() implements BackupDecision {}

    record Attempt() implements BackupDecision {}

    record Wait(Duration time) implements BackupDecision {}

    record Fail(Reason reason, String message) implements BackupDecision {}

    static BackupDecision of(
            EtcdBackupSpec spec, EtcdBackupStatus status, BackupSettings.Intervals intervals, Instant now) {
        if (Boolean.TRUE.equals(status.terminal())) {
            return new Nothing();
        }
        Optional<BackupAttempt> last = AttemptHistory.last(status);
        Optional<Instant> deadline = AttemptHistory.deadline(spec, status, now);
        boolean isLate = deadline.filter(end -> !now.isBefore(end)).isPresent();
        if (last.isEmpty()) {
            return isLate
                    ? new Fail(Reason.DEADLINE_EXCEEDED, timedOut(spec) + "; last status: " + status.message())
                    : new Attempt();
        }
        Instant ended = last.get().endTime();
        if (ended == null) {
            // If the attempt is still alive after a takeover, it stops at its next heartbeat.
            Duration left = new RecordedTime(lastHeartbeat(status, last.get())).remaining(intervals.takeOver(), now);
            if (left.isPositive()) {
                return new Wait(left);
            }
        }

        if (isLate && !AttemptHistory.needsLateCheck(last.get(), deadline.get(), now)) {
            return new Fail(Reason.DEADLINE_EXCEEDED, timedOut(spec) + reason(last.get()));
        }
        int failed = AttemptHistory.countFailed(status.attempts());
        if (failed >= spec.maxAttempts()) {
            return new Fail(Reason.ATTEMPTS_EXHAUSTED, exhausted(failed, last.get()));
        }
        if (AttemptHistory.areAllLost(status)) {
            return new Fail(Reason.ATTEMPTS_EXHAUSTED, ALL_LOST + reason(last.get()));
        }
        if (ended == null || isLate || failed == 0) {
            return new Attempt();
        }
        Duration left = new RecordedTime(ended).remaining(AttemptHistory.delay(failed, intervals), now);
        return left.isPositive() ? new Wait(left) : new Attempt();
    }

    static String exhausted(int failed, BackupAttempt last) {
        return (failed == 1 ? "the only attempt failed" : "all " + failed + " attempts failed") + reason(last);
    }

    static String timedOut(EtcdBackupSpec spec) {
        return "took longer than spec.timeout, " + spec.timeout();
    }

    private static String reason(BackupAttempt last) {
        return last.message() == null ? "" : "; last error: " + last.message();
    }

    /**
     * Returns the time of the last heartbeat. Starting an attempt writes one, so an earlier time means that the clock
     * was set back.
     */
    static Instant lastHeartbeat(EtcdBackupStatus status, BackupAttempt last) {
        return Optional.ofNullable(status.progress()).map(Progress::time).orElse(last.startTime());
    }
}
