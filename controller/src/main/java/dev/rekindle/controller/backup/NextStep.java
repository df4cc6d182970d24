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

/** What to do with a backup that no thread of this process works on. A function of what stands in the live object and of the time. */
sealed interface NextStep {
    /** What a person reads when nobody ever tells how an attempt ended. */
    String ALL_CUT_OFF = "more than " + Attempts.KEPT
            + " attempts in a row ended without a word, with the process that made them; look at why it ends, such as for want of memory";

    /** Nothing: it is over. */
    record Nothing() implements NextStep {}

    /** Make an attempt. */
    record Attempt() implements NextStep {}

    /** Look again after a while. */
    record Wait(Duration time) implements NextStep {}

    /** End it. */
    record Fail(Reason reason, String message) implements NextStep {}

    /** Decides. */
    static NextStep of(EtcdBackupSpec spec, EtcdBackupStatus status, BackupSettings.Pace pace, Instant now) {
        if (Boolean.TRUE.equals(status.terminal())) {
            return new Nothing();
        }
        Optional<BackupAttempt> last = Attempts.last(status);
        Optional<Instant> deadline = Attempts.deadline(spec, status, now);
        boolean isLate = deadline.filter(end -> !now.isBefore(end)).isPresent();
        if (last.isEmpty()) {
            return isLate
                    ? new Fail(Reason.DEADLINE_EXCEEDED, timedOut(spec) + "; at last: " + status.message())
                    : new Attempt();
        }
        Instant ended = last.get().endTime();
        if (ended == null) {
            // Whoever is taken for dead and lives sees it at its next sign of life, and ends.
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

    /** What a person reads when there will be no further attempt. */
    static String exhausted(int failed, BackupAttempt last) {
        return (failed == 1 ? "the only attempt failed" : "all " + failed + " attempts failed") + reason(last);
    }

    static String timedOut(EtcdBackupSpec spec) {
        return "took longer than spec.timeout, " + spec.timeout();
    }

    private static String reason(BackupAttempt last) {
        return last.message() == null ? "" : "; the last one: " + last.message();
    }

    /** When an open attempt last showed that somebody works on it; its beginning is a progress, too, so an older one is of a clock that was put back. */
    static Instant heard(EtcdBackupStatus status, BackupAttempt last) {
        return Optional.ofNullable(status.progress()).map(Progress::time).orElse(last.startTime());
    }
}
