package dev.rekindle.controller.backup;

import dev.rekindle.api.Progress;
import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupAttempt;
import dev.rekindle.api.backup.EtcdBackupSpec;
import dev.rekindle.api.backup.EtcdBackupStatus;
import dev.rekindle.controller.status.Recorded;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The next action for a backup that this process is not running, as a function of the live object and the time. */
sealed interface NextStep {
    String ALL_CUT_OFF = "more than " + Attempts.KEPT
            + " attempts in a row were lost because their process died; check why (for example, out of memory)";

    /** The backup has completed or failed. */
    record Nothing() implements NextStep {}

    record Attempt() implements NextStep {}

    record Wait(Duration time) implements NextStep {}

    record Fail(Reason reason, String message) implements NextStep {}

    static NextStep of(EtcdBackupSpec spec, EtcdBackupStatus status, BackupSettings.Pace pace, Instant now) {
        if (Boolean.TRUE.equals(status.terminal())) {
            return new Nothing();
        }
        Optional<BackupAttempt> last = Attempts.last(status);
        Optional<Instant> deadline = Attempts.deadline(spec, status, now);
        boolean isLate = deadline.filter(end -> !now.isBefore(end)).isPresent();
        if (last.isEmpty()) {
            return isLate
                    ? new Fail(Reason.DEADLINE_EXCEEDED, timedOut(spec) + "; last status: " + status.message())
                    : new Attempt();
        }
        Instant ended = last.get().endTime();
        if (ended == null) {
            // If the attempt is still alive after a takeover, it stops at its next heartbeat.
            Duration left = new Recorded(heard(status, last.get())).left(pace.takeOver(), now);
            if (left.isPositive()) {
                return new Wait(left);
            }
        }

        if (isLate && !Attempts.deservesALook(last.get(), deadline.get(), now)) {
            return new Fail(Reason.DEADLINE_EXCEEDED, timedOut(spec) + reason(last.get()));
        }
        int failed = Attempts.failed(status.attempts());
        if (failed >= spec.maxAttempts()) {
            return new Fail(Reason.ATTEMPTS_EXHAUSTED, exhausted(failed, last.get()));
        }
        if (Attempts.areAllCutOff(status)) {
            return new Fail(Reason.ATTEMPTS_EXHAUSTED, ALL_CUT_OFF + reason(last.get()));
        }
        if (ended == null || isLate || failed == 0) {
            return new Attempt();
        }
        Duration left = new Recorded(ended).left(Attempts.delay(failed, pace), now);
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
    static Instant heard(EtcdBackupStatus status, BackupAttempt last) {
        return Optional.ofNullable(status.progress()).map(Progress::time).orElse(last.startTime());
    }
}
